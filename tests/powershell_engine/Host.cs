using System.Globalization;
using System.Management.Automation;
using System.Management.Automation.Host;
using System.Security;
using System.Text;
using System.Text.RegularExpressions;
using System.Xml;
using System.Collections.ObjectModel;

namespace Posh;

/// <summary>Writes objects or lines to one of the standard streams, as text or as CLIXML.</summary>
internal sealed class StreamWriterOf(Stream stream, StreamFormat format, string name) : IDisposable
{
    private readonly StreamWriter _text =
        new(stream, new UTF8Encoding(false)) { AutoFlush = true, NewLine = NoiseSwitches.NewLine };
    private readonly object _lock = new();
    private XmlWriter _xml;
    private Serializer _serializer;

    public StreamFormat Format => format;

    public void WriteText(string text)
    {
        lock (_lock)
        {
            _text.Write(NoiseSwitches.NewLine == "\n" ? text : text.Replace("\r\n", "\n").Replace("\n", "\r\n"));
        }
    }

    public void WriteObject(object value, string streamName = null)
    {
        lock (_lock)
        {
            if (_serializer == null)
            {
                _text.WriteLine("#< CLIXML");
                _xml = XmlWriter.Create(
                    _text, new XmlWriterSettings { CheckCharacters = false, OmitXmlDeclaration = true });
                _serializer = new Serializer(_xml);
            }
            _serializer.Serialize(value, streamName ?? name);
            _xml.Flush();
        }
    }

    public void Dispose()
    {
        lock (_lock)
        {
            try
            {
                if (_serializer != null)
                {
                    _serializer.Done();
                    _serializer = null;
                    _xml.Flush();
                }
                _text.Flush();
            }
            catch (IOException)
            {
            }
        }
    }
}

/// <summary>The environment switches that make the output look like what real hosts print.</summary>
internal static class NoiseSwitches
{
    public static readonly string NewLine = IsOn("POSH_CRLF") ? "\r\n" : "\n";
    public static readonly bool Noise = IsOn("POSH_NOISE");
    public static readonly bool CliXml = IsOn("POSH_CLIXML");

    public static bool IsOn(string name) => Environment.GetEnvironmentVariable(name) is { Length : > 0 } value
        && value != "0";

    public static int Number(
        string name) => int.TryParse(Environment.GetEnvironmentVariable(name), out var value) ? Math.Max(0, value) : 0;
}

internal sealed class ConsoleHost : PSHost, IHostSupportsInteractiveSession
{
    private readonly HostUserInterface _ui;

    public ConsoleHost(Options options)
    {
        Options = options;
        Output = new StreamWriterOf(Console.OpenStandardOutput(), options.OutputFormat, "Output");
        var asReal = Environment.GetEnvironmentVariable("POSH_CLIXML") == "auto";
        var cliXml = asReal ? options.CommandWasEncoded && Console.IsErrorRedirected : NoiseSwitches.CliXml;
        var errors = cliXml || options.OutputFormat == StreamFormat.Xml ? StreamFormat.Xml : StreamFormat.Text;
        Error = new StreamWriterOf(Console.OpenStandardError(), errors, "Error");
        _ui = new HostUserInterface(this);
    }

    public Options Options { get; }
    public StreamWriterOf Output { get; }
    public StreamWriterOf Error { get; }
    public int? ExitCode { get; private set; }
    public TextReader StandardInput { get; } = new StreamReader(Console.OpenStandardInput(), new UTF8Encoding(false), true);

    public override string Name => "ConsoleHost";
    public override Version Version => Disguise.PSVersion;
    public override Guid InstanceId { get; } = Guid.NewGuid();
    public override CultureInfo CurrentCulture { get; } = Disguise.Culture;
    public override CultureInfo CurrentUICulture { get; } = Disguise.Culture;
    public override PSHostUserInterface UI => _ui;
    public override PSObject PrivateData { get; } = new PSObject();

    public bool IsRunspacePushed => false;
    public System.Management.Automation.Runspaces.Runspace Runspace { get; set; }

    public override void SetShouldExit(int exitCode) => ExitCode ??= exitCode;
    public override void EnterNestedPrompt() => throw new PSNotSupportedException(
        "Nested prompts are not supported: this host is not interactive.");
    public override void ExitNestedPrompt() { }
    public override void NotifyBeginApplication() { }
    public override void NotifyEndApplication() { }
    public void PushRunspace(System.Management.Automation.Runspaces.Runspace runspace) =>
        throw new PSNotSupportedException("Remote sessions are not supported in this host.");
    public void PopRunspace() => throw new PSNotSupportedException("Remote sessions are not supported in this host.");
}

internal sealed partial class HostUserInterface
(ConsoleHost host) : PSHostUserInterface, IHostUISupportsMultipleChoiceSelection
{
    public override PSHostRawUserInterface RawUI { get; } = new RawUserInterface();
    public override bool SupportsVirtualTerminal => false;

    public override void Write(string value)
    {
        if (value == null)
        {
            return;
        }
        if (host.Output.Format == StreamFormat.Xml)
        {
            host.Output.WriteObject(value, "Output");
        }
        else
        {
            host.Output.WriteText(value);
        }
    }

    public override void Write(ConsoleColor foregroundColor, ConsoleColor backgroundColor, string value) =>
        Write(value);
    public override void WriteLine(string value) => Write(value + "\n");
    public override void WriteLine() => Write("\n");

    public override void WriteErrorLine(string value)
    {
        // The layout of 5.1: the two last lines of an error are indented and a blank follows.
        value = ErrorFooter.Replace(value, "    $0").Replace("\u2026", "...")
            .Replace("is not recognized as a name of a cmdlet, function, script file, or executable program.", "is not recognized as the name of a cmdlet, function, script file, or operable program.");
        if (value.Contains("    + FullyQualifiedErrorId :"))
        {
            value = value.TrimEnd('\n') + "\n ";
        }
        if (host.Error.Format == StreamFormat.Xml)
        {
            host.Error.WriteObject(value + "\r\n", "Error");
        }
        else
        {
            host.Error.WriteText(value + "\n");
        }
    }

    public override void WriteDebugLine(string message) => WritePrefixed("DEBUG: ", message, "debug");
    public override void WriteVerboseLine(string message) => WritePrefixed("VERBOSE: ", message, "verbose");
    public override void WriteWarningLine(string message) => WritePrefixed("WARNING: ", message, "warning");

    // The real console writes these streams to standard output, too, unless the error stream is CLIXML.
    private void WritePrefixed(string prefix, string message, string streamName)
    {
        if (host.Error.Format == StreamFormat.Xml)
        {
            host.Error.WriteObject(message, streamName);
        }
        else
        {
            WriteLine(prefix + message);
        }
    }

    public override void WriteProgress(long sourceId, ProgressRecord record)
    {
        if (host.Error.Format != StreamFormat.Xml)
        {
            return;
        }
        var wrapped = new PSObject();
        wrapped.Properties.Add(new PSNoteProperty("SourceId", sourceId));
        wrapped.Properties.Add(new PSNoteProperty("Record", record));
        host.Error.WriteObject(wrapped, "progress");
    }

    public override string ReadLine()
    {
        RefuseWhenNonInteractive();
        return host.StandardInput.ReadLine();
    }

    public override SecureString ReadLineAsSecureString()
    {
        RefuseWhenNonInteractive();
        var secure = new SecureString();
        foreach (var c in host.StandardInput.ReadLine() ?? "")
        {
            secure.AppendChar(c);
        }
        return secure;
    }

    public override Dictionary<string, PSObject> Prompt(
        string caption, string message, Collection<FieldDescription> descriptions)
    {
        RefuseWhenNonInteractive();
        var answers = new Dictionary<string, PSObject>();
        foreach (var description in descriptions)
        {
            Write(description.Name + ": ");
            answers[description.Name] = PSObject.AsPSObject(host.StandardInput.ReadLine() ?? "");
        }
        return answers;
    }

    public override int PromptForChoice(
        string caption, string message, Collection<ChoiceDescription> choices, int defaultChoice)
    {
        RefuseWhenNonInteractive();
        if (!string.IsNullOrEmpty(caption)) WriteLine(caption);
        if (!string.IsNullOrEmpty(message)) WriteLine(message);
        while (true)
        {
            var labels = choices.Select(c => (Key: HotKey(c.Label), Label: c.Label.Replace("&", ""))).ToList();
            Write(string.Join("  ", labels.Select(l => $"[{l.Key}] {l.Label}"))
                + (defaultChoice >= 0 ? $" (default is \"{labels[defaultChoice].Key}\"): " : ": "));
            var answer = host.StandardInput.ReadLine()?.Trim();
            if (answer == null)
            {
                throw new System.Management.Automation.Host.HostException(
                    "Standard input ended while the host waited for an answer.");
            }
            if (answer.Length == 0 && defaultChoice >= 0)
            {
                return defaultChoice;
            }
            var index = labels.FindIndex(l => answer.Equals(l.Key, StringComparison.OrdinalIgnoreCase)
                    || answer.Equals(l.Label, StringComparison.OrdinalIgnoreCase));
            if (index >= 0)
            {
                return index;
            }
        }
    }

    public Collection<int> PromptForChoice(string caption, string message, Collection<ChoiceDescription> choices, IEnumerable<int> defaultChoices)
        => [PromptForChoice(caption, message, choices, defaultChoices?.FirstOrDefault() ?? -1)];

    public override PSCredential PromptForCredential(string caption, string message, string userName, string targetName)
    {
        RefuseWhenNonInteractive();
        Write($"User: ");
        var user = string.IsNullOrEmpty(userName) ? host.StandardInput.ReadLine() : userName;
        Write($"Password for user {user}: ");
        return new PSCredential(user, ReadLineAsSecureString());
    }

    public override PSCredential PromptForCredential(string caption, string message, string userName, string targetName, PSCredentialTypes allowedCredentialTypes, PSCredentialUIOptions options)
        => PromptForCredential(caption, message, userName, targetName);

    private static readonly Regex ErrorFooter =
        new(@"^\+ (CategoryInfo|FullyQualifiedErrorId) +:", RegexOptions.Multiline);

    private static string HotKey(string label)
    {
        var at = label.IndexOf('&');
        return at >= 0 && at + 1 < label.Length ? label.Substring(at + 1, 1).ToUpperInvariant() : label;
    }

    private void RefuseWhenNonInteractive()
    {
        if (host.Options.NonInteractive)
        {
            throw new PSInvalidOperationException(
                "Windows PowerShell is in NonInteractive mode. Read and Prompt functionality is not available.");
        }
    }
}

internal sealed class RawUserInterface : PSHostRawUserInterface
{
    public override ConsoleColor BackgroundColor { get; set; } = ConsoleColor.DarkMagenta;
    public override ConsoleColor ForegroundColor { get; set; } = ConsoleColor.DarkYellow;
    public override Size BufferSize { get; set; } = new(NoiseSwitches.Number("POSH_WIDTH") is > 0 and var width ? width : 120, 3000);
    public override Size WindowSize { get; set; } = new(120, 50);
    public override Size MaxPhysicalWindowSize => new(120, 50);
    public override Size MaxWindowSize => new(120, 50);
    public override Coordinates CursorPosition { get; set; }
    public override Coordinates WindowPosition { get; set; }
    public override int CursorSize { get; set; } = 25;
    public override string WindowTitle { get; set; } = "Windows PowerShell";
    public override bool KeyAvailable => false;

    public override void FlushInputBuffer() { }
    public override BufferCell[,] GetBufferContents(Rectangle rectangle) => throw new PSNotSupportedException(
        "The screen buffer cannot be read in this host.");
    public override KeyInfo ReadKey(ReadKeyOptions options) => throw new PSNotSupportedException(
        "Keys cannot be read in this host.");
    public override void ScrollBufferContents(
        Rectangle source, Coordinates destination, Rectangle clip, BufferCell fill)
    {
    }
    public override void SetBufferContents(Coordinates origin, BufferCell[,] contents) { }
    public override void SetBufferContents(Rectangle rectangle, BufferCell fill) { }
}
