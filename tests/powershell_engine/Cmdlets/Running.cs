using System.Management.Automation;
using System.Reflection;

namespace Microsoft.PowerShell.Commands;

[Cmdlet(VerbsLifecycle.Invoke, "Expression")]
public sealed class InvokeExpressionCommand : PSCmdlet
{
    [Parameter(Position = 0, Mandatory = true, ValueFromPipeline = true)]
    public string Command { get; set; }

    protected override void ProcessRecord()
        => InvokeCommand.NewScriptBlock(Command).InvokeUsingCmdlet(this, useLocalScope: false, ScriptBlock.ErrorHandlingBehavior.WriteToCurrentErrorPipe,
            System.Management.Automation.Internal.AutomationNull.Value, Array.Empty<object>(), System.Management.Automation.Internal.AutomationNull.Value, Array.Empty<object>());
}

[Cmdlet(VerbsCommon.Add, "Type", DefaultParameterSetName = "FromSource")]
public sealed class AddTypeCommand : PSCmdlet
{
    [Parameter(Mandatory = true, Position = 0, ParameterSetName = "FromSource")]
    public string TypeDefinition { get; set; }

    [Parameter(Mandatory = true, Position = 0, ParameterSetName = "FromMember")]
    public string Name { get; set; }

    [Parameter(Mandatory = true, Position = 1, ParameterSetName = "FromMember")]
    public string[] MemberDefinition { get; set; }

    [Parameter(ParameterSetName = "FromMember")]
    [Alias("NS")]
    public string Namespace { get; set; }

    [Parameter(ParameterSetName = "FromMember")]
    [Alias("Using")]
    public string[] UsingNamespace { get; set; }

    [Parameter(Mandatory = true, Position = 0, ParameterSetName = "FromPath")]
    public string[] Path { get; set; }

    [Parameter(Mandatory = true, ParameterSetName = "FromLiteralPath")]
    [Alias("PSPath")]
    public string[] LiteralPath { get; set; }

    [Parameter(Mandatory = true, ParameterSetName = "FromAssemblyName")]
    [Alias("AN")]
    public string[] AssemblyName { get; set; }

    [Parameter]
    public string Language { get; set; }

    [Parameter]
    [Alias("RA")]
    public string[] ReferencedAssemblies { get; set; }

    [Parameter]
    public SwitchParameter PassThru { get; set; }

    [Parameter]
    public SwitchParameter IgnoreWarnings { get; set; }

    protected override void EndProcessing()
    {
        if (AssemblyName == null)
        {
            var message = "Add-Type with source code is not in this host: there is no C# compiler.";
            ThrowTerminatingError(new ErrorRecord(
                new PSNotSupportedException(message), "COMPILER_ERRORS", ErrorCategory.InvalidData, null));
        }
        foreach (var name in AssemblyName)
        {
            try
            {
                var assembly = Assembly.Load(new AssemblyName(name.Split(',')[0]));
                if (PassThru)
                {
                    WriteObject(assembly.GetExportedTypes(), enumerateCollection: true);
                }
            }
            catch (Exception e) when (e is FileNotFoundException or FileLoadException or BadImageFormatException)
            {
                var message = $"Cannot add type. The assembly '{name}' could not be found.";
                ThrowTerminatingError(
                    new ErrorRecord(new Exception(message), "ASSEMBLY_NOT_FOUND", ErrorCategory.ObjectNotFound, name));
            }
        }
    }
}

[Cmdlet(VerbsCommunications.Read, "Host")]
public sealed class ReadHostCommand : PSCmdlet
{
    [Parameter(Position = 0, ValueFromRemainingArguments = true)]
    [AllowNull]
    public object Prompt { get; set; }

    [Parameter]
    public SwitchParameter AsSecureString { get; set; }

    protected override void BeginProcessing()
    {
        if (Prompt != null)
        {
            Host.UI.Write(PSObject.AsPSObject(Prompt) + ": ");
        }
        WriteObject(AsSecureString ? Host.UI.ReadLineAsSecureString() : Host.UI.ReadLine());
    }
}

[Cmdlet(VerbsCommon.Get, "UICulture")]
public sealed class GetUICultureCommand : PSCmdlet
{
    protected override void BeginProcessing() => WriteObject(Host.CurrentUICulture);
}
