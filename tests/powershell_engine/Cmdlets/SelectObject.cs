using System.Collections;
using System.Globalization;
using System.Management.Automation;
using System.Management.Automation.Internal;

namespace Microsoft.PowerShell.Commands;

[Cmdlet(VerbsCommon.Select, "Object", DefaultParameterSetName = "DefaultParameter")]
public sealed class SelectObjectCommand : PSCmdlet
{
    [Parameter(ValueFromPipeline = true)]
    public PSObject InputObject { get; set; } = AutomationNull.Value;

    [Parameter(Position = 0, ParameterSetName = "DefaultParameter")]
    [Parameter(Position = 0, ParameterSetName = "SkipLastParameter")]
    public object[] Property { get; set; }

    [Parameter(ParameterSetName = "DefaultParameter")]
    [Parameter(ParameterSetName = "SkipLastParameter")]
    public string[] ExcludeProperty { get; set; }

    [Parameter(ParameterSetName = "DefaultParameter")]
    [Parameter(ParameterSetName = "SkipLastParameter")]
    public string ExpandProperty { get; set; }

    [Parameter]
    public SwitchParameter Unique { get; set; }

    [Parameter(ParameterSetName = "DefaultParameter")]
    [ValidateRange(0, int.MaxValue)]
    public int Last { get; set; } = -1;

    [Parameter(ParameterSetName = "DefaultParameter")]
    [ValidateRange(0, int.MaxValue)]
    public int First { get; set; } = -1;

    [Parameter(ParameterSetName = "DefaultParameter")]
    [ValidateRange(0, int.MaxValue)]
    public int Skip { get; set; }

    [Parameter(ParameterSetName = "SkipLastParameter")]
    [ValidateRange(0, int.MaxValue)]
    public int SkipLast { get; set; }

    [Parameter(ParameterSetName = "DefaultParameter")]
    [Parameter(ParameterSetName = "IndexParameter")]
    public SwitchParameter Wait { get; set; }

    [Parameter(ParameterSetName = "IndexParameter")]
    [ValidateRange(0, int.MaxValue)]
    public int[] Index { get; set; }

    private List<PropertyArgument> _properties;
    private readonly List<PSObject> _waiting = [];
    private readonly List<PSObject> _emitted = [];
    private int _seen, _sent;

    protected override void BeginProcessing() => _properties = PropertyArgument.Parse(Property, this);

    protected override void ProcessRecord()
    {
        if (ReferenceEquals(InputObject, AutomationNull.Value))
        {
            return;
        }
        var position = _seen++;
        if (Index != null)
        {
            if (Index.Contains(position))
            {
                Send(InputObject);
            }
            StopWhen(!Wait && position >= Index.DefaultIfEmpty(-1).Max());
        }
        else if (Last >= 0 || SkipLast > 0)
        {
            _waiting.Add(InputObject);
            if (First < 0)
            {
                FlushWaiting();
            }
        }
        else if (position >= Skip && (First < 0 || _sent < First))
        {
            Send(InputObject);
            StopWhen(!Wait && First > 0 && _sent == First);
        }
        else
        {
            StopWhen(!Wait && First == 0);
        }
    }

    private void FlushWaiting()
    {
        if (SkipLast > 0 && _waiting.Count > SkipLast)
        {
            Send(_waiting[0]);
            _waiting.RemoveAt(0);
        }
        else if (Last >= 0 && _waiting.Count > (long)Last + Skip)
        {
            _waiting.RemoveAt(0);
        }
    }

    private void StopWhen(bool done)
    {
        if (done)
        {
            Finish();
            throw new StopUpstreamCommandsException(this);
        }
    }

    protected override void EndProcessing()
    {
        if (Last >= 0)
        {
            if (First >= 0)
            {
                // With both -First and -Last, an object that is in both parts is sent once.
                var rest = _waiting.Skip(Skip).ToList();
                rest.Take(First).ToList().ForEach(Send);
                rest.Skip(Math.Max(First, rest.Count - Last)).ToList().ForEach(Send);
            }
            else
            {
                _waiting.Take(Math.Max(0, _waiting.Count - Skip)).TakeLast(Last).ToList().ForEach(Send);
            }
        }
        Finish();
    }

    private bool _finished;

    private void Finish()
    {
        if (!_finished && Unique)
        {
            _emitted.ForEach(WriteObject);
        }
        _finished = true;
    }

    private void Send(PSObject input)
    {
        _sent++;
        if (Property == null && ExpandProperty == null && ExcludeProperty == null)
        {
            Emit(input);
            return;
        }
        var selected = new PSObject();
        foreach (var argument in _properties)
        {
            foreach (var name in Names(argument, input))
            {
                Add(selected, argument, name, input);
            }
        }
        if (ExpandProperty == null)
        {
            selected.TypeNames.Insert(0, "Selected." + PSObject.AsPSObject(input.BaseObject).TypeNames.First());
            Emit(selected);
        }
        else
        {
            Expand(input, selected);
        }
    }

    private IEnumerable<PSPropertyExpression> Names(PropertyArgument argument, PSObject input)
    {
        if (argument.Expression.Script != null)
        {
            return [argument.Expression];
        }
        var names = argument.Expression.ResolveNames(input);
        if (names.Count == 0 && !argument.Expression.HasWildCardCharacters)
        {
            return [argument.Expression];
        }
        return names.Where(n => ExcludeProperty == null
                || !ExcludeProperty.Any(e => new WildcardPattern(e, WildcardOptions.IgnoreCase).IsMatch(n.ToString())));
    }

    private void Add(PSObject selected, PropertyArgument argument, PSPropertyExpression name, PSObject input)
    {
        var results = name.GetValues(input);
        object value = null;
        if (results.Count > 0)
        {
            value = results[0].Exception == null ? results[0].Result : null;
        }
        if (value is IEnumerable and not string && argument.Expression.Script != null
            && PSObject.Base(value) is object[] { Length: 1 } single)
        {
            value = single[0];
        }
        var label = argument.Label
            ?? (argument.Expression.Script != null
                    ? argument.Expression.Script.ToString()
                    : (results.Count > 0 ? results[0].ResolvedExpression : name).ToString());
        if (selected.Properties[label] != null)
        {
            var message = $"The property cannot be processed because the property \"{label}\" already exists.";
            WriteError(new ErrorRecord(new PSArgumentException(message), "AlreadyExistingUserSpecifiedPropertyNoExpand",
                ErrorCategory.InvalidOperation, null));
            return;
        }
        selected.Properties.Add(new PSNoteProperty(label, value == AutomationNull.Value ? null : value));
    }

    private void Expand(PSObject input, PSObject selected)
    {
        var results = new PSPropertyExpression(ExpandProperty).GetValues(input);
        if (results.Count == 0)
        {
            WriteError(new ErrorRecord(new PSArgumentException($"Property \"{ExpandProperty}\" cannot be found."),
                "ExpandPropertyNotFound", ErrorCategory.InvalidArgument, input));
            return;
        }
        if (results[0].Exception is { } failure)
        {
            WriteError(new ErrorRecord(failure, "PropertyEvaluationExpand", ErrorCategory.InvalidResult, input));
            return;
        }
        foreach (var item in LanguagePrimitives.GetEnumerable(results[0].Result)?.Cast<object>() ?? [results[0].Result])
        {
            if (item == null)
            {
                continue;
            }
            var wrapped = PSObject.AsPSObject(item);
            foreach (var property in selected.Properties)
            {
                wrapped.Properties.Add(new PSNoteProperty(property.Name, property.Value));
            }
            Emit(wrapped);
        }
    }

    private void Emit(PSObject value)
    {
        if (!Unique)
        {
            WriteObject(value);
        }
        else if (!_emitted.Any(e => Same(e, value)))
        {
            _emitted.Add(value);
        }
    }

    // -Unique compares the properties of selected objects, and the text of anything else, with case.
    private bool Same(PSObject x, PSObject y)
    {
        if (x.BaseObject is not PSCustomObject || y.BaseObject is not PSCustomObject)
        {
            return new ValueComparer(true, true, CultureInfo.CurrentCulture).Compare(x, y) == 0;
        }
        var (left, right) = (x.Properties.ToList(), y.Properties.ToList());
        return left.Count == right.Count && left.All(p => y.Properties[p.Name] is { } other && new ValueComparer(true, true, CultureInfo.CurrentCulture).Compare(p.Value, other.Value) == 0);
    }
}
