using DriveNotFoundException = System.Management.Automation.DriveNotFoundException;
using System.Management.Automation;
using System.Text.RegularExpressions;
using Posh;

namespace Microsoft.PowerShell.Commands;

[Cmdlet(VerbsDiagnostic.Test, "Path", DefaultParameterSetName = PathSet)]
[OutputType(typeof(bool))]
public sealed class TestPathCommand : ItemCommandBase
{
    [Parameter(Position = 0, ParameterSetName = PathSet, Mandatory = true, ValueFromPipeline = true,
        ValueFromPipelineByPropertyName = true)]
    [AllowEmptyString]
    public override string[] Path { get; set; }

    [Parameter]
    [Alias("Type")]
    public TestPathType PathType { get; set; }

    [Parameter]
    public SwitchParameter IsValid { get; set; }

    [Parameter]
    public DateTime? OlderThan { get; set; }

    [Parameter]
    public DateTime? NewerThan { get; set; }

    protected override void Process(string path)
    {
        var result = false;
        try
        {
            if (path.Length == 0)
            {
                // 5.1 gives this message for an empty string.
                throw new PSArgumentException(
                    "Cannot bind argument to parameter 'Path' because it is an empty string.");
            }
            if (IsValid)
            {
                result = SessionState.Path.IsValid(path, NewContext());
            }
            else
            {
                result = InvokeProvider.Item.Exists(path, NewContext());
                result = PathType switch
                {
                    TestPathType.Container => result && InvokeProvider.Item.IsContainer(path, NewContext()),
                    TestPathType.Leaf => result && !InvokeProvider.Item.IsContainer(path, NewContext()),
                    _ => result,
                };
                if (result && (OlderThan != null || NewerThan != null))
                {
                    var written = File.GetLastWriteTime(ProviderPath(path, out _));
                    result = (OlderThan == null || written < OlderThan) && (NewerThan == null || written > NewerThan);
                }
            }
        }
        catch (Exception e) when (e is DriveNotFoundException or ProviderNotFoundException or ItemNotFoundException or
                PSNotSupportedException)
        {
        }
        WriteObject(result);
    }
}

public enum TestPathType { Any, Container, Leaf }

[Cmdlet(VerbsCommon.Join, "Path")]
[OutputType(typeof(string))]
public sealed class JoinPathCommand : ProviderCommandBase
{
    [Parameter(Position = 0, Mandatory = true, ValueFromPipeline = true, ValueFromPipelineByPropertyName = true)]
    [Alias("PSPath")]
    public string[] Path { get; set; }

    [Parameter(Position = 1, Mandatory = true, ValueFromPipelineByPropertyName = true)]
    [AllowNull]
    [AllowEmptyString]
    public string ChildPath { get; set; } = "";

    [Parameter]
    public SwitchParameter Resolve { get; set; }

    [Parameter(ValueFromPipelineByPropertyName = true)]
    [Credential]
    public PSCredential Credential { get; set; }

    protected override void ProcessRecord()
    {
        foreach (var path in Path)
        {
            Try(() => Join(path));
        }
    }

    private void Join(string path)
    {
        var joined =
            SandboxDrives.Backslashes(SessionState.Path.Combine(path, ChildPath ?? "", NewContext(literal: true)));
        if (!Resolve)
        {
            WriteObject(joined);
            return;
        }
        foreach (var found in SessionState.Path.GetResolvedPSPathFromPSPath(Fold(joined)))
        {
            WriteObject(SandboxDrives.Backslashes(found.Path));
        }
    }
}

[Cmdlet(VerbsCommon.Split, "Path", DefaultParameterSetName = "ParentSet")]
[OutputType(typeof(string), typeof(bool))]
public sealed class SplitPathCommand : ProviderCommandBase
{
    [Parameter(Position = 0, ParameterSetName = "ParentSet", Mandatory = true, ValueFromPipeline = true,
        ValueFromPipelineByPropertyName = true)]
    [Parameter(Position = 0, ParameterSetName = "LeafSet", Mandatory = true, ValueFromPipeline = true,
        ValueFromPipelineByPropertyName = true)]
    [Parameter(Position = 0, ParameterSetName = "QualifierSet", Mandatory = true, ValueFromPipeline = true,
        ValueFromPipelineByPropertyName = true)]
    [Parameter(Position = 0, ParameterSetName = "NoQualifierSet", Mandatory = true, ValueFromPipeline = true,
        ValueFromPipelineByPropertyName = true)]
    [Parameter(Position = 0, ParameterSetName = "IsAbsoluteSet", Mandatory = true, ValueFromPipeline = true,
        ValueFromPipelineByPropertyName = true)]
    public string[] Path { get; set; }

    [Parameter(ParameterSetName = "LiteralPathSet", Mandatory = true, ValueFromPipelineByPropertyName = true)]
    [Alias("PSPath")]
    public string[] LiteralPath { get; set; }

    [Parameter(ParameterSetName = "QualifierSet", Position = 1)]
    public SwitchParameter Qualifier { get; set; }

    [Parameter(ParameterSetName = "NoQualifierSet")]
    public SwitchParameter NoQualifier { get; set; }

    [Parameter(ParameterSetName = "ParentSet")]
    public SwitchParameter Parent { get; set; } = true;

    [Parameter(ParameterSetName = "LeafSet")]
    public SwitchParameter Leaf { get; set; }

    [Parameter]
    public SwitchParameter Resolve { get; set; }

    [Parameter(ParameterSetName = "IsAbsoluteSet")]
    public SwitchParameter IsAbsolute { get; set; }

    [Parameter(ValueFromPipelineByPropertyName = true)]
    [Credential]
    public PSCredential Credential { get; set; }

    protected override void ProcessRecord()
    {
        foreach (var path in LiteralPath ?? Path)
        {
            Try(() => Split(path));
        }
    }

    private void Split(string path)
    {
        var paths = Resolve ? SessionState.Path.GetResolvedPSPathFromPSPath(Fold(path)).Select(p => p.Path) : [path];
        foreach (var one in paths)
        {
            WriteObject(SandboxDrives.Backslashes(Part(one)) is string text && !IsAbsolute
                    ? text
                    : SessionState.Path.IsPSAbsolute(one, out _));
        }
    }

    private string Part(string path)
    {
        var qualifier = Regex.Match(path, @"^(?:[^:\\/]+::|[^:\\/]+:)");
        switch (ParameterSetName)
        {
            case "LeafSet":
                return SessionState.Path.ParseChildName(path, NewContext(literal: true));
            case "IsAbsoluteSet":
                return null;
            case "QualifierSet":
                if (!qualifier.Success)
                {
                    WriteError(new ErrorRecord(
                        new FormatException(
                            $"Cannot parse path because path '{path}' does not have a qualifier specified."),
                        "ParsePathFormatError", ErrorCategory.InvalidArgument, path));
                    return "";
                }
                return qualifier.Value;
            case "NoQualifierSet":
                return path[qualifier.Length..];
            default:
                var parent = SessionState.Path.ParseParent(path, "", NewContext(literal: true));
                // A Windows drive has no parent; the engine on Linux keeps a lone separator apart.
                return SandboxDrives.Exist && Regex.IsMatch(parent, "^[A-Za-z]:$") && path.Length > 3 ? parent + "\\"
                                                                                                      : parent;
        }
    }
}
