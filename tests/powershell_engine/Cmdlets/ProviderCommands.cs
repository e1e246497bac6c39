using System.Collections.ObjectModel;
using System.Management.Automation;
using System.Text.RegularExpressions;
using Posh;

namespace Microsoft.PowerShell.Commands;

/// <summary>A command that works on paths of any provider through the engine's own provider calls.</summary>
public abstract class ProviderCommandBase : PSCmdlet
{
    protected const string PathSet = "Path";
    protected const string LiteralSet = "LiteralPath";

    internal CmdletProviderContext NewContext(
        bool literal, bool force = false, string filter = null, string[] include = null, string[] exclude = null)
    {
        var context = new CmdletProviderContext(this) { SuppressWildcardExpansion = literal, Force = force };
        context.SetFilters(new Collection<string>(include ?? []), new Collection<string>(exclude ?? []), filter);
        if (SandboxDrives.Exist)
        {
            // Files are shown under their Windows paths, so they are held back until this command has seen them.
            context.PassThru = false;
            _contexts.Add((context, Emit: true));
        }
        return context;
    }

    private readonly List<(CmdletProviderContext Context, bool Emit)> _contexts = [];

    /// <summary>Whether the provider's results go to the pipeline.</summary>
    internal CmdletProviderContext PassThruWhen(bool wanted, CmdletProviderContext context)
    {
        var at = _contexts.FindIndex(c => c.Context == context);
        if (at < 0)
        {
            context.PassThru = wanted;
        }
        else
        {
            _contexts[at] = (context, wanted);
        }
        return context;
    }

    /// <summary>Whether a file prints as its bare name, as it does in a listing of 5.1.</summary>
    internal virtual bool ShowsNames => false;

    private void Flush()
    {
        foreach (var (context, _) in _contexts.Where(c => c.Emit).ToList())
        {
            foreach (var item in context.GetAccumulatedObjects())
            {
                if (item?.BaseObject is FileSystemInfo file)
                {
                    WindowsView.SetText(file, ShowsNames);
                    WindowsView.TranslateNotes(item);
                }
                WriteObject(item);
            }
        }
        _contexts.Clear();
    }

    /// <summary>Provider failures become errors of this command; the command goes on with the next path.</summary>
    protected void Try(Action action)
    {
        try
        {
            action();
        }
        catch (Exception e) when (
            e is SessionStateException or PSNotSupportedException or PSArgumentException or PSInvalidOperationException)
        {
            WriteError(WindowsView.Translate(new ErrorRecord(((IContainsErrorRecord)e).ErrorRecord, e)));
        }
        finally
        {
            Flush();
        }
    }

    /// <summary>Finds the path in the sandbox as Windows would, ignoring case.</summary>
    protected string Fold(string path)
    {
        if (!SandboxDrives.Exist || string.IsNullOrEmpty(path))
        {
            return path;
        }
        if (Regex.Match(path, @"^(?:Microsoft\.PowerShell\.Core\\)?FileSystem::([A-Za-z]:.*)$", RegexOptions.IgnoreCase)
            is { Success: true } qualified)
        {
            path = qualified.Groups[1].Value;
        }
        var wildcard = path.IndexOfAny(['*', '?', '[']);
        var fixedPart = wildcard < 0 ? path : path[..(path.LastIndexOfAny(['\\', '/'], wildcard) + 1)];
        var full = fixedPart;
        if (!Regex.IsMatch(fixedPart, @"^[A-Za-z]:[\\/]"))
        {
            var here = SessionState.Path.CurrentLocation;
            if (fixedPart.Contains(':') || fixedPart.StartsWith('~') || here.Drive == null
                || SandboxDrives.Root(here.Drive.Name) == null || fixedPart.Length == 0)
            {
                return path;
            }
            full = fixedPart[0] is '\\' or '/' ? here.Drive.Name + ":" + fixedPart
                                               : here.Path.TrimEnd('\\', '/') + "\\" + fixedPart;
        }
        if (full.Contains("..") || SandboxDrives.ToLinux(full) is not {} linux
            || !(File.Exists(linux) || Directory.Exists(linux)))
        {
            return path;
        }
        var found = SandboxDrives.ToWindows(linux);
        return wildcard < 0 ? found : found.TrimEnd('\\') + "\\" + path[fixedPart.Length..];
    }

    internal string ProviderPath(string path, out ProviderInfo provider)
        => SessionState.Path.GetUnresolvedProviderPathFromPSPath(Fold(path), out provider, out _);
}

public abstract class ItemCommandBase : ProviderCommandBase
{
    [Parameter(Position = 0, ParameterSetName = PathSet, Mandatory = true, ValueFromPipeline = true,
        ValueFromPipelineByPropertyName = true)]
    public virtual string[] Path { get; set; }

    [Parameter(ParameterSetName = LiteralSet, Mandatory = true, ValueFromPipelineByPropertyName = true)]
    [Alias("PSPath")]
    public string[] LiteralPath { get; set; }

    [Parameter]
    public virtual string Filter { get; set; }

    [Parameter]
    public virtual string[] Include { get; set; }

    [Parameter]
    public virtual string[] Exclude { get; set; }

    [Parameter(ValueFromPipelineByPropertyName = true)]
    [Credential]
    public PSCredential Credential { get; set; }

    protected bool IsLiteral => LiteralPath != null && ParameterSetName.Contains("Literal");

    internal virtual bool UsesForce => false;

    internal CmdletProviderContext NewContext() => NewContext(IsLiteral, UsesForce, Filter, Include, Exclude);

    protected override void ProcessRecord()
    {
        foreach (var path in (IsLiteral ? LiteralPath : Path) ?? [])
        {
            Try(() => Process(Fold(path)));
        }
    }

    protected abstract void Process(string path);
}
