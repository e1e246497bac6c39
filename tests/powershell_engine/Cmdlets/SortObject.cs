using System.Globalization;
using System.Management.Automation;
using System.Management.Automation.Internal;

namespace Microsoft.PowerShell.Commands;

[Cmdlet("Sort", "Object")]
public sealed class SortObjectCommand : PSCmdlet
{
    [Parameter(ValueFromPipeline = true)]
    public PSObject InputObject { get; set; } = AutomationNull.Value;

    [Parameter(Position = 0)]
    public object[] Property { get; set; }

    [Parameter]
    public string Culture { get; set; }

    [Parameter]
    public SwitchParameter CaseSensitive { get; set; }

    [Parameter]
    public SwitchParameter Descending { get; set; }

    [Parameter]
    public SwitchParameter Unique { get; set; }

    private List<PSObject> Inputs { get; } = [];

    private static CultureInfo CompareCulture => CultureInfo.CurrentCulture;

    protected override void ProcessRecord()
    {
        if (InputObject != null && !ReferenceEquals(InputObject, AutomationNull.Value))
        {
            Inputs.Add(InputObject);
        }
    }

    protected override void EndProcessing()
    {
        var keys = PropertyArgument.Parse(Property, this, "descending", "ascending");
        IOrderedEnumerable<PSObject> sorted;
        ValueComparer Comparer(bool? descending) => new(!(descending ?? Descending.IsPresent), CaseSensitive, CompareCulture);
        if (keys.Count == 0)
        {
            sorted = Inputs.OrderBy(o => (object)o, Comparer(null));
        }
        else
        {
            // Objects without the property come last, whatever the direction.
            sorted = Inputs.OrderBy(o => keys[0].ValueOf(o) == AutomationNull.Value)
                         .ThenBy(o => keys[0].ValueOf(o), Comparer(keys[0].Descending));
            foreach (var key in keys.Skip(1))
            {
                sorted = sorted.ThenBy(o => key.ValueOf(o), Comparer(key.Descending));
            }
        }
        PSObject previous = null;
        var comparer = new ValueComparer(true, CaseSensitive, CompareCulture);
        foreach (var item in sorted)
        {
            var same = Unique && previous != null
                && (keys.Count == 0 ? comparer.Compare(item, previous) == 0
                                    : keys.All(k => comparer.Compare(k.ValueOf(item), k.ValueOf(previous)) == 0));
            if (!same)
            {
                WriteObject(item);
                previous = item;
            }
        }
    }
}
