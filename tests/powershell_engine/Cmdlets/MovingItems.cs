using System.Collections.ObjectModel;
using System.Management.Automation;
using Posh;

namespace Microsoft.PowerShell.Commands;

[Cmdlet(VerbsCommon.Remove, "Item", DefaultParameterSetName = PathSet, SupportsShouldProcess = true)]
public sealed class RemoveItemCommand : ItemCommandBase
{
    [Parameter]
    public SwitchParameter Recurse { get; set; }

    [Parameter]
    public SwitchParameter Force { get; set; }

    [Parameter]
    public string[] Stream { get; set; }

    internal override bool UsesForce => Force;

    private bool _yesToAll, _noToAll;

    protected override void Process(string path)
    {
        var isWildcard = !IsLiteral && WildcardPattern.ContainsWildcardCharacters(path);
        var resolved = new Collection<PathInfo>();
        try
        {
            resolved = SessionState.Path.GetResolvedPSPathFromPSPath(path, NewContext());
        }
        catch (ItemNotFoundException) when (isWildcard && Include == null)
        {
            return;
        }
        foreach (var item in resolved)
        {
            Try(() => RemoveOne(item.Path));
        }
    }

    private void RemoveOne(string path)
    {
        var context = NewContext(literal: true, Force);
        if (SessionState.Path.IsCurrentLocationOrAncestor(path, context))
        {
            var message = $"Cannot remove the item at '{SandboxDrives.Backslashes(path)}' because it is in use.";
            WriteError(new ErrorRecord(
                new PSInvalidOperationException(message), "InvalidOperation", ErrorCategory.InvalidOperation, path));
            return;
        }
        var recurse = Recurse.IsPresent;
        if (!recurse && InvokeProvider.Item.IsContainer(path, context)
            && InvokeProvider.ChildItem.HasChild(path, context))
        {
            if (ShouldContinueOver(path) is false)
            {
                return;
            }
            recurse = true;
        }
        InvokeProvider.Item.Remove(path, recurse, context);
    }

    private bool ShouldContinueOver(string path)
    {
        if (MyInvocation.BoundParameters.TryGetValue("Confirm", out var confirm) && !LanguagePrimitives.IsTrue(confirm))
        {
            return true;
        }
        var query = $"The item at {SandboxDrives.Backslashes(path)} has children and the Recurse parameter was not specified. If you continue, all children will be removed with the item. Are you sure you want to continue?";
        return ShouldContinue(query, null, ref _yesToAll, ref _noToAll);
    }
}

[Cmdlet(VerbsCommon.Move, "Item", DefaultParameterSetName = PathSet, SupportsShouldProcess = true)]
public sealed class MoveItemCommand : ItemCommandBase
{
    [Parameter(Position = 1, ValueFromPipelineByPropertyName = true)]
    public string Destination { get; set; } = ".";

    [Parameter]
    public SwitchParameter Force { get; set; }

    [Parameter]
    public SwitchParameter PassThru { get; set; }

    internal override bool UsesForce => Force;

    protected override void Process(string path)
    {
        var context = NewContext();
        PassThruWhen(PassThru, context);
        InvokeProvider.Item.Move(path, Fold(Destination), context);
    }
}

[Cmdlet(VerbsCommon.Copy, "Item", DefaultParameterSetName = PathSet, SupportsShouldProcess = true)]
public sealed class CopyItemCommand : ItemCommandBase
{
    [Parameter(Position = 1, ValueFromPipelineByPropertyName = true)]
    public string Destination { get; set; } = "";

    [Parameter]
    public SwitchParameter Container { get; set; } = true;

    [Parameter]
    public SwitchParameter Recurse { get; set; }

    [Parameter]
    public SwitchParameter Force { get; set; }

    [Parameter]
    public SwitchParameter PassThru { get; set; }

    internal override bool UsesForce => Force;

    protected override void Process(string path)
    {
        var context = NewContext();
        PassThruWhen(PassThru, context);
        InvokeProvider.Item.Copy(path, Fold(Destination), Recurse,
            Container ? CopyContainers.CopyTargetContainer : CopyContainers.CopyChildrenOfTargetContainer, context);
    }
}
