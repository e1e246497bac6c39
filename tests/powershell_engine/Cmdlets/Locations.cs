using DriveNotFoundException = System.Management.Automation.DriveNotFoundException;
using System.Management.Automation;
using Posh;

namespace Microsoft.PowerShell.Commands;

[Cmdlet(VerbsCommon.Set, "Location", DefaultParameterSetName = PathSet)]
public sealed class SetLocationCommand : ProviderCommandBase
{
    [Parameter(
        Position = 0, ParameterSetName = PathSet, ValueFromPipeline = true, ValueFromPipelineByPropertyName = true)]
    public string Path { get; set; }

    [Parameter(ParameterSetName = LiteralSet, Mandatory = true, ValueFromPipelineByPropertyName = true)]
    [Alias("PSPath")]
    public string LiteralPath { get; set; }

    [Parameter(ParameterSetName = "Stack", ValueFromPipelineByPropertyName = true)]
    public string StackName { get; set; }

    [Parameter]
    public SwitchParameter PassThru { get; set; }

    protected override void ProcessRecord() => Try(() =>
    {
        if (StackName != null)
        {
            SessionState.Path.SetDefaultLocationStack(StackName);
            return;
        }
        var path = LiteralPath ?? Path;
        var location = path == null
            ? SessionState.Path.CurrentLocation
            : SessionState.Path.SetLocation(Fold(path), NewContext(LiteralPath != null), LiteralPath != null);
        if (PassThru)
        {
            WriteObject(location);
        }
    });
}
