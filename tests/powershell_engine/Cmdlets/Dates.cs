using System.Diagnostics;
using System.Management.Automation;
using Posh;

namespace Microsoft.PowerShell.Commands;

[Cmdlet(VerbsCommon.Get, "Date", DefaultParameterSetName = "net")]
public sealed class GetDateCommand : PSCmdlet
{
    [Parameter(Position = 0, ValueFromPipeline = true, ValueFromPipelineByPropertyName = true)]
    [Alias("LastWriteTime")]
    public DateTime Date { get; set; }

    [Parameter]
    [ValidateRange(1, 9999)]
    public int Year { get; set; }

    [Parameter]
    [ValidateRange(1, 12)]
    public int Month { get; set; }

    [Parameter]
    [ValidateRange(1, 31)]
    public int Day { get; set; }

    [Parameter]
    [ValidateRange(0, 23)]
    public int Hour { get; set; }

    [Parameter]
    [ValidateRange(0, 59)]
    public int Minute { get; set; }

    [Parameter]
    [ValidateRange(0, 59)]
    public int Second { get; set; }

    [Parameter]
    [ValidateRange(0, 999)]
    public int Millisecond { get; set; }

    [Parameter]
    public DisplayHintType DisplayHint { get; set; } = DisplayHintType.DateTime;

    [Parameter(ParameterSetName = "UFormat")]
    public string UFormat { get; set; }

    [Parameter(ParameterSetName = "net")]
    public string Format { get; set; }

    protected override void ProcessRecord()
    {
        bool Given(string name) => MyInvocation.BoundParameters.ContainsKey(name);
        var date = Given("Date") ? Date : DateTime.Now;
        if (Given("Year")) date = date.AddYears(Year - date.Year);
        if (Given("Month")) date = date.AddMonths(Month - date.Month);
        if (Given("Day")) date = date.AddDays(Day - date.Day);
        if (Given("Hour")) date = date.AddHours(Hour - date.Hour);
        if (Given("Minute")) date = date.AddMinutes(Minute - date.Minute);
        if (Given("Second")) date = date.AddSeconds(Second - date.Second);
        if (Given("Millisecond"))
            date = date.AddMilliseconds(Millisecond - date.Millisecond)
                       .AddTicks(-(date.Ticks % TimeSpan.TicksPerMillisecond));
        if (UFormat != null)
        {
            WriteObject(UnixFormat(date));
        }
        else if (Format != null)
        {
            WriteObject(Format.ToLowerInvariant() switch
            {
                "filedate" => date.ToString("yyyyMMdd"),
                "filedatetime" => date.ToString("yyyyMMddTHHmmssffff"),
                "filedateuniversal" => date.ToUniversalTime().ToString("yyyyMMddZ"),
                "filedatetimeuniversal" => date.ToUniversalTime().ToString("yyyyMMddTHHmmssffffZ"),
                _ => date.ToString(Format, Disguise.Culture),
            });
        }
        else
        {
            var result = new PSObject(date);
            result.Properties.Add(new PSNoteProperty("DisplayHint", DisplayHint));
            WriteObject(result);
        }
    }

    // The letters mean what they mean in 5.1, mistakes included: %j has no zeros, weeks are days divided by seven, %s
    // counts from the local time.
    private string UnixFormat(DateTime date)
    {
        string Text(string format) => date.ToString(format, Disguise.Culture);
        var result = new System.Text.StringBuilder();
        for (var i = UFormat[0] == '+' ? 1 : 0; i < UFormat.Length; i++)
        {
            result.Append(UFormat[i] != '%' ? UFormat[i].ToString() : UFormat[++i] switch
            {
                'A' => Text("dddd"), 'a' => Text("ddd"), 'B' => Text("MMMM"), 'b' or 'h' => Text("MMM"),
                'C' => (date.Year / 100).ToString(),
                'c' => Text("ddd MMM ") + date.Day.ToString().PadLeft(2) + Text(" HH:mm:ss yyyy"),
                'D' or 'x' => Text("MM/dd/yy"), 'd' => Text("dd"), 'e' => date.Day.ToString().PadLeft(2),
                'H' or 'k' => Text("HH"), 'I' or 'l' => Text("hh"), 'j' => date.DayOfYear.ToString(), 'M' => Text("mm"),
                'm' => Text("MM"), 'n' => "\n", 'p' => Text("tt"),
                'R' => Text("HH:mm"), 'r' => Text("hh:mm:ss tt"), 'S' => Text("ss"),
                's' => (date - DateTime.UnixEpoch).TotalSeconds.ToString("G15", Disguise.Culture),
                'T' or 'X' => Text("HH:mm:ss"), 't' => "\t", 'u' or 'w' => ((int)date.DayOfWeek).ToString(),
                'U' or 'W' => (date.DayOfYear / 7).ToString(),
                'V' => (date.DayOfYear / 7 + 1).ToString(), 'G' or 'Y' => Text("yyyy"), 'g' or 'y' => Text("yy"),
                'Z' => Text("zz"), var other => other.ToString(),
            });
        }
        return result.ToString();
    }
}

public enum DisplayHintType { Date, Time, DateTime }

[Cmdlet(VerbsLifecycle.Start, "Sleep", DefaultParameterSetName = "Seconds")]
public sealed class StartSleepCommand : PSCmdlet
{
    [Parameter(Position = 0, Mandatory = true, ValueFromPipeline = true, ValueFromPipelineByPropertyName = true,
        ParameterSetName = "Seconds")]
    [ValidateRange(0, int.MaxValue / 1000)]
    public int Seconds { get; set; }

    [Parameter(Mandatory = true, ValueFromPipelineByPropertyName = true, ParameterSetName = "Milliseconds")]
    [ValidateRange(0, int.MaxValue)]
    public int Milliseconds { get; set; }

    private readonly ManualResetEventSlim _stop = new();

    protected override void ProcessRecord() => _stop.Wait(
        ParameterSetName == "Seconds" ? Seconds * 1000 : Milliseconds);

    protected override void StopProcessing() => _stop.Set();
}
