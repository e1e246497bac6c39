using System.Management.Automation;

namespace Microsoft.PowerShell.Commands;

[Cmdlet(VerbsCommon.New, "Alias", SupportsShouldProcess = true)]
public sealed class NewAliasCommand : PSCmdlet
{
    [Parameter(Position = 0, Mandatory = true, ValueFromPipelineByPropertyName = true)]
    public string Name { get; set; }

    [Parameter(Position = 1, Mandatory = true, ValueFromPipelineByPropertyName = true)]
    public string Value { get; set; }

    [Parameter]
    public string Description { get; set; } = "";

    [Parameter]
    public ScopedItemOptions Option { get; set; }

    [Parameter]
    public SwitchParameter PassThru { get; set; }

    [Parameter]
    public string Scope { get; set; } = "local";

    [Parameter]
    public SwitchParameter Force { get; set; }

    protected override void ProcessRecord()
    {
        if (!ShouldProcess($"Name: {Name} Value: {Value}", "New Alias"))
        {
            return;
        }
        try
        {
            if (!Force && SessionState.Internal.GetAliasAtScope(Name, Scope) != null)
            {
                throw new SessionStateException(Name, SessionStateCategory.Alias, "AliasAlreadyExists",
                    "The alias is not allowed, because an alias with the name '{0}' already exists.",
                    ErrorCategory.ResourceExists);
            }
            var alias = SessionState.Internal.SetAliasItemAtScope(
                new AliasInfo(Name, Value, Context, Option) { Description = Description }, Scope, Force, CommandOrigin);
            if (PassThru)
            {
                WriteObject(alias);
            }
        }
        catch (SessionStateException e)
        {
            WriteError(new ErrorRecord(e.ErrorRecord, e));
        }
    }
}
