using System.Management.Automation;
using System.Management.Automation.Provider;
using Posh;

namespace Microsoft.PowerShell.Commands;

[Cmdlet(VerbsCommon.Get, "Content", DefaultParameterSetName = PathSet)]
public sealed class GetContentCommand : ItemCommandBase
{
    [Parameter(ValueFromPipelineByPropertyName = true)]
    public long ReadCount { get; set; } = 1;

    [Parameter(ValueFromPipelineByPropertyName = true)]
    [Alias("First", "Head")]
    public long TotalCount { get; set; } = -1;

    [Parameter(ValueFromPipelineByPropertyName = true)]
    [Alias("Last")]
    [ValidateRange(0, int.MaxValue)]
    public int Tail { get; set; } = -1;

    [Parameter]
    public SwitchParameter Force { get; set; }

    [Parameter]
    public string Delimiter { get; set; }

    [Parameter]
    public SwitchParameter Wait { get; set; }

    [Parameter]
    public SwitchParameter Raw { get; set; }

    [Parameter]
    public FileSystemCmdletProviderEncoding Encoding { get; set; } = FileSystemCmdletProviderEncoding.Default;

    [Parameter]
    public string Stream { get; set; }

    internal override bool UsesForce => Force;

    protected override void Process(string path)
    {
        foreach (var info in SessionState.Path.GetResolvedPSPathFromPSPath(path, NewContext()))
        {
            var context = NewContext(literal: true, Force);
            context.DynamicParameters = ReaderParameters(info);
            foreach (var reader in InvokeProvider.Content.GetReader(info.Path, context))
            {
                using (reader)
                {
                    Read(reader, info);
                }
            }
        }
    }

    private FileSystemContentReaderDynamicParameters ReaderParameters(PathInfo info)
    {
        if (info.Provider.Name != "FileSystem" || !File.Exists(info.ProviderPath))
        {
            return null;
        }
        var result = new FileSystemContentReaderDynamicParameters(null) { Raw = Raw, Wait = Wait, AsByteStream = Encoding == FileSystemCmdletProviderEncoding.Byte };
        if (Delimiter != null)
        {
            result.Delimiter = Delimiter;
        }
        if (!result.AsByteStream)
        {
            result.Encoding = Encodings.Detect(info.ProviderPath) ?? Encodings.Of(Encoding);
        }
        return result;
    }

    private void Read(IContentReader reader, PathInfo info)
    {
        var tail = new Queue<object>();
        var batch = new List<object>();
        for (long count = 0; TotalCount < 0 || count < TotalCount; count++)
        {
            var items = reader.Read(Raw && Encoding == FileSystemCmdletProviderEncoding.Byte ? 0 : 1);
            if (items == null || items.Count == 0)
            {
                break;
            }
            foreach (var item in items)
            {
                if (Tail >= 0)
                {
                    tail.Enqueue(item);
                    if (tail.Count > Tail)
                    {
                        tail.Dequeue();
                    }
                }
                else
                {
                    batch.Add(item);
                }
            }
            if (ReadCount > 0 && batch.Count >= ReadCount)
            {
                Send(batch, info);
            }
        }
        batch.AddRange(tail);
        Send(batch, info);
    }

    private void Send(List<object> batch, PathInfo info)
    {
        if (ReadCount == 1 || batch.Count <= 1 && ReadCount > 0)
        {
            batch.ForEach(item => WriteObject(Decorate(item, info)));
        }
        else if (batch.Count > 0)
        {
            WriteObject(Decorate(batch.ToArray(), info), enumerateCollection: false);
        }
        batch.Clear();
    }

    // In 5.1 every line carries where it came from; ConvertTo-Json shows these properties.
    private static PSObject Decorate(object item, PathInfo info)
    {
        var result = new PSObject(item);
        var path = SandboxDrives.Backslashes(info.Path);
        result.Properties.Add(
            new PSNoteProperty("PSPath", info.Provider.FullName + "::" + SandboxDrives.ToWindows(info.ProviderPath)));
        result.Properties.Add(new PSNoteProperty("PSParentPath", System.IO.Path.GetDirectoryName(info.ProviderPath) is { } parent ? info.Provider.FullName + "::" + SandboxDrives.ToWindows(parent) : ""));
        result.Properties.Add(new PSNoteProperty("PSChildName", path[(path.LastIndexOfAny(['\\', '/', ':']) + 1)..]));
        if (info.Drive != null)
        {
            result.Properties.Add(new PSNoteProperty("PSDrive", info.Drive));
        }
        result.Properties.Add(new PSNoteProperty("PSProvider", info.Provider));
        return result;
    }
}

[Cmdlet(VerbsCommon.Set, "Content", DefaultParameterSetName = PathSet, SupportsShouldProcess = true)]
public sealed class SetContentCommand : ItemCommandBase
{
    [Parameter(Position = 1, Mandatory = true, ValueFromPipeline = true, ValueFromPipelineByPropertyName = true)]
    [AllowNull]
    [AllowEmptyCollection]
    public object[] Value { get; set; }

    // Unlike in the other commands the pipeline brings the content, not the path.
    [Parameter(Position = 0, ParameterSetName = PathSet, Mandatory = true, ValueFromPipelineByPropertyName = true)]
    public override string[] Path { get; set; }

    [Parameter]
    public SwitchParameter PassThru { get; set; }

    [Parameter]
    public SwitchParameter Force { get; set; }

    [Parameter]
    public SwitchParameter NoNewline { get; set; }

    [Parameter]
    public FileSystemCmdletProviderEncoding Encoding { get; set; } = FileSystemCmdletProviderEncoding.Default;

    [Parameter]
    public string Stream { get; set; }

    internal override bool UsesForce => Force;

    private List<IContentWriter> _writers;

    protected override void ProcessRecord()
    {
        if (_writers == null)
        {
            _writers = [];
            foreach (var path in (IsLiteral ? LiteralPath : Path) ?? [])
            {
                Try(() => Process(Fold(path)));
            }
        }
        foreach (var writer in _writers)
        {
            Try(() => writer.Write(Value ?? []));
        }
        if (PassThru && _writers.Count > 0)
        {
            WriteObject(Value, enumerateCollection: true);
        }
    }

    protected override void Process(string path)
    {
        var targets = new List<string> { path };
        if (!IsLiteral && WildcardPattern.ContainsWildcardCharacters(path))
        {
            targets = SessionState.Path.GetResolvedPSPathFromPSPath(path, NewContext()).Select(p => p.Path).ToList();
        }
        foreach (var target in targets)
        {
            if (!ShouldProcess(target))
            {
                continue;
            }
            var context = NewContext(literal: true, Force);
            var file = ProviderPath(target, out var provider);
            if (provider.Name == "FileSystem")
            {
                context.DynamicParameters = new FileSystemContentWriterDynamicParameters(null) { NoNewline = NoNewline, AsByteStream = Encoding == FileSystemCmdletProviderEncoding.Byte };
                if (Encoding != FileSystemCmdletProviderEncoding.Byte)
                {
                    ((FileSystemContentWriterDynamicParameters)context.DynamicParameters).Encoding = Encodings.Of(Encoding);
                }
            }
            ClearFirst(target, provider, file);
            _writers.AddRange(InvokeProvider.Content.GetWriter(target, context));
        }
    }

    private void ClearFirst(string target, ProviderInfo provider, string file)
    {
        if (provider.Name == "FileSystem" && !File.Exists(file))
        {
            return;
        }
        var errors = new CmdletProviderContext(NewContext(literal: true, Force));
        try
        {
            InvokeProvider.Content.Clear(target, errors);
        }
        catch (Exception e) when (e is PSNotSupportedException or ItemNotFoundException)
        {
        }
        finally
        {
            errors.RemoveStopReferral();
        }
    }

    protected override void EndProcessing() => Close();

    protected override void StopProcessing() => Close();

    private void Close()
    {
        foreach (var writer in _writers ?? [])
        {
            Try(writer.Close);
            writer.Dispose();
        }
        _writers?.Clear();
    }
}
