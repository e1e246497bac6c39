using System.Management.Automation;

namespace Microsoft.PowerShell.Commands;

[Cmdlet(VerbsCommon.Get, "Item", DefaultParameterSetName = PathSet)]
public sealed class GetItemCommand : ItemCommandBase
{
    [Parameter]
    public SwitchParameter Force { get; set; }

    [Parameter]
    public string[] Stream { get; set; }

    internal override bool UsesForce => Force;

    protected override void Process(string path) => InvokeProvider.Item.Get(path, NewContext());
}

[Cmdlet(VerbsCommon.Get, "ChildItem", DefaultParameterSetName = "Items")]
public sealed class GetChildItemCommand : ProviderCommandBase
{
    [Parameter(
        Position = 0, ParameterSetName = "Items", ValueFromPipeline = true, ValueFromPipelineByPropertyName = true)]
    public string[] Path { get; set; }

    [Parameter(ParameterSetName = "LiteralItems", Mandatory = true, ValueFromPipelineByPropertyName = true)]
    [Alias("PSPath")]
    public string[] LiteralPath { get; set; }

    [Parameter(Position = 1)]
    public string Filter { get; set; }

    [Parameter]
    public string[] Include { get; set; }

    [Parameter]
    public string[] Exclude { get; set; }

    [Parameter]
    [Alias("s")]
    public SwitchParameter Recurse { get; set; }

    [Parameter]
    public uint Depth { get; set; } = uint.MaxValue;

    [Parameter]
    public SwitchParameter Force { get; set; }

    [Parameter]
    public SwitchParameter Name { get; set; }

    [Parameter]
    public FlagsExpression<FileAttributes> Attributes { get; set; }

    [Parameter]
    [Alias("ad", "d")]
    public SwitchParameter Directory { get; set; }

    [Parameter]
    [Alias("af")]
    public SwitchParameter File { get; set; }

    [Parameter]
    [Alias("ah", "h")]
    public SwitchParameter Hidden { get; set; }

    [Parameter]
    [Alias("ar")]
    public SwitchParameter ReadOnly { get; set; }

    [Parameter]
    [Alias("as")]
    public SwitchParameter System { get; set; }

    internal override bool ShowsNames => Include == null && Exclude == null
        && !(
            (LiteralPath ?? Path ?? []).Any(p => LiteralPath == null && WildcardPattern.ContainsWildcardCharacters(p)));

    protected override void ProcessRecord()
    {
        var recurse = Recurse || MyInvocation.BoundParameters.ContainsKey("Depth");
        foreach (var path in (LiteralPath ?? Path) is { Length: > 0 } given ? given : [""])
        {
            Try(() =>
            {
                var context = NewContext(LiteralPath != null, Force, Filter, Include, Exclude);
                context.DynamicParameters = new GetChildDynamicParameters
                {
                    Attributes = Attributes, Directory = Directory, File = File, Hidden = Hidden, ReadOnly = ReadOnly,
                    System = System,
                };
                if (Name)
                {
                    InvokeProvider.ChildItem.GetNames(
                        Fold(path), ReturnContainers.ReturnMatchingContainers, recurse, Depth, context);
                }
                else
                {
                    InvokeProvider.ChildItem.Get(Fold(path), recurse, Depth, context);
                }
            });
        }
    }
}

[Cmdlet(VerbsCommon.New, "Item", DefaultParameterSetName = "pathSet", SupportsShouldProcess = true)]
public sealed class NewItemCommand : ProviderCommandBase
{
    [Parameter(Position = 0, ParameterSetName = "pathSet", Mandatory = true, ValueFromPipelineByPropertyName = true)]
    [Parameter(Position = 0, ParameterSetName = "nameSet", ValueFromPipelineByPropertyName = true)]
    public string[] Path { get; set; }

    [Parameter(ParameterSetName = "nameSet", Mandatory = true, ValueFromPipelineByPropertyName = true)]
    [AllowNull]
    [AllowEmptyString]
    public string Name { get; set; }

    [Parameter(ValueFromPipelineByPropertyName = true)]
    [Alias("Type")]
    public string ItemType { get; set; }

    [Parameter(ValueFromPipeline = true, ValueFromPipelineByPropertyName = true)]
    [Alias("Target")]
    public object Value { get; set; }

    [Parameter]
    public SwitchParameter Force { get; set; }

    [Parameter(ValueFromPipelineByPropertyName = true)]
    [Credential]
    public PSCredential Credential { get; set; }

    protected override void ProcessRecord()
    {
        foreach (var path in Path is { Length: > 0 } ? Path : [""])
        {
            Try(() => InvokeProvider.Item.New(Fold(path), Name, ItemType, Value, NewContext(literal: true, Force)));
        }
    }
}

[Cmdlet(VerbsCommon.Set, "Item", DefaultParameterSetName = PathSet, SupportsShouldProcess = true)]
public sealed class SetItemCommand : ItemCommandBase
{
    [Parameter(Position = 1, ValueFromPipeline = true, ValueFromPipelineByPropertyName = true)]
    public object Value { get; set; }

    [Parameter]
    public SwitchParameter Force { get; set; }

    [Parameter]
    public SwitchParameter PassThru { get; set; }

    internal override bool UsesForce => Force;

    protected override void Process(string path)
    {
        var context = NewContext();
        PassThruWhen(PassThru, context);
        InvokeProvider.Item.Set(path, Value, context);
    }
}
