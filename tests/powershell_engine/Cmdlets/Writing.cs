using System.Management.Automation;
using System.Text;
using Microsoft.PowerShell.Commands.Internal.Format;

namespace Microsoft.PowerShell.Commands;

[Cmdlet(VerbsCommunications.Write, "Host")]
public sealed class WriteHostCommand : PSCmdlet
{
    [Parameter(Position = 0, ValueFromPipeline = true, ValueFromRemainingArguments = true)]
    public object Object { get; set; }

    [Parameter]
    public SwitchParameter NoNewline { get; set; }

    [Parameter]
    public object Separator { get; set; } = " ";

    [Parameter]
    public ConsoleColor ForegroundColor { get; set; } = ConsoleColor.Gray;

    [Parameter]
    public ConsoleColor BackgroundColor { get; set; } = ConsoleColor.Black;

    protected override void ProcessRecord()
    {
        var message = new HostInformationMessage { Message = Text(Object), NoNewLine = NoNewline };
        WriteInformation(message, ["PSHOST"]);
    }

    private string Text(object value) => PSObject.Base(value) switch
    {
        null => "",
        string text => text,
        System.Collections.IEnumerable items => string.Join(Separator?.ToString(), items.Cast<object>().Select(Text)),
        _ => PSObject.AsPSObject(value).ToString(),
    };
}

[Cmdlet(VerbsCommunications.Write, "Warning")]
public sealed class WriteWarningCommand : PSCmdlet
{
    [Parameter(Position = 0, Mandatory = true, ValueFromPipeline = true)]
    [AllowEmptyString]
    [Alias("Msg")]
    public string Message { get; set; }

    protected override void ProcessRecord() => WriteWarning(Message);
}

[Cmdlet(VerbsData.Out, "String", DefaultParameterSetName = "__AllParameterSets")]
[OutputType(typeof(string))]
public sealed class OutStringCommand : FrontEndCommandBase
{
    [Parameter]
    public SwitchParameter Stream { get; set; }

    [Parameter]
    [ValidateRange(2, int.MaxValue)]
    public int Width { get; set; }

    private readonly StringBuilder _text = new();
    private StreamingTextWriter _writer;

    public OutStringCommand() => implementation = new OutputManagerInner();

    protected override void BeginProcessing()
    {
        _writer = new StreamingTextWriter(Write, Host.CurrentCulture);
        ((OutputManagerInner)implementation).LineOutput =
            new TextWriterLineOutput(_writer, Width > 0 ? Width : Host.UI.RawUI.BufferSize.Width - 1);
        base.BeginProcessing();
    }

    private void Write(string line)
    {
        if (Stream)
        {
            WriteObject(line);
        }
        else
        {
            _text.Append(line).Append("\r\n");
        }
    }

    protected override void ProcessRecord()
    {
        base.ProcessRecord();
        _writer.Flush();
    }

    protected override void EndProcessing()
    {
        base.EndProcessing();
        _writer.Flush();
        if (!Stream)
        {
            WriteObject(_text.ToString());
        }
    }
}

[Cmdlet(VerbsCommon.Format, "Table")]
public sealed class FormatTableCommand : OuterFormatTableBase
{
    public FormatTableCommand() => implementation = new InnerFormatShapeCommand(FormatShape.Table);
}

[Cmdlet(VerbsCommon.Format, "List")]
public sealed class FormatListCommand : OuterFormatTableAndListBase
{
    public FormatListCommand() => implementation = new InnerFormatShapeCommand(FormatShape.List);
}
