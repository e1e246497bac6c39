using System.Management.Automation;
using System.Management.Automation.Language;
using System.Management.Automation.Runspaces;
using System.Runtime.InteropServices;
using System.Text;

namespace Posh;

internal static class Program
{
    private static int Main(string[] arguments)
    {
        if (arguments.Length > 0 && arguments[0] == "--lint")
        {
            Disguise.PrepareEnvironment();
            Disguise.FakeVersion();
            ParserHook.Install();
            return Lint.Run(arguments[1..]);
        }
        Disguise.PrepareEnvironment();
        Detour.InstallDrives();
        var options = Options.Parse(arguments);
        if (options.ExecutionPolicy != null)
        {
            Environment.SetEnvironmentVariable("PSExecutionPolicyPreference", options.ExecutionPolicy);
        }
        if (NoiseSwitches.Number("POSH_LATENCY_MS") is > 0 and var latency)
        {
            Thread.Sleep(latency);
        }
        var host = new ConsoleHost(options);
        var code = options.Error != null || options.ShowHelp ? Usage(options, host) : new Session(host).Run();
        host.Output.Dispose();
        host.Error.Dispose();
        Environment.Exit(code);
        return code;
    }

    private static int Usage(Options options, ConsoleHost host)
    {
        if (options.Error != null)
        {
            host.UI.WriteErrorLine(options.Error);
        }
        if (options.ShowHelp)
        {
            host.UI.WriteLine(Texts.Help);
        }
        return options.Error == null ? 0 : Options.BadCommandLine;
    }
}

/// <summary>One run of the host: opens the engine, runs what the command line asks for and finds the exit
/// code.</summary>
internal sealed class Session(ConsoleHost host)
{
    private readonly Options _options = host.Options;
    private Runspace _runspace;
    private Pipeline _running;
    private bool _stopped;

    public int Run()
    {
        Disguise.FakeVersion();
        // Without log providers the engine does not describe each command for syslog, which takes a fifth of its time.
        MshLog.s_logProviders[Utils.DefaultPowerShellShellID] = [];
        _runspace = RunspaceFactory.CreateRunspace(host, SessionContents.Create());
        _runspace.ThreadOptions = PSThreadOptions.ReuseThread;
        host.Runspace = _runspace;
        _runspace.Open();
        Runspace.DefaultRunspace = _runspace;
        SessionContents.Finish(_runspace);
        Disguise.FakeVariables(_runspace);
        ParserHook.Install();
        Detour.InstallVersion();
        Detour.InstallStartJob();
        using var interrupt = PosixSignalRegistration.Create(PosixSignal.SIGINT, Stop);
        using var terminate = PosixSignalRegistration.Create(PosixSignal.SIGTERM, Stop);
        PrintNoise();
        var succeeded = RunWhatWasAsked();
        if (_stopped)
        {
            return 130;
        }
        return host.ExitCode ?? (succeeded ? 0 : 1);
    }

    private bool RunWhatWasAsked()
    {
        if (_options.File != null)
        {
            return RunFile();
        }
        if (_options.Command != null)
        {
            return RunText(_options.Command, ReadsInput(_options.Command));
        }
        return RunLines();
    }

    private void Stop(PosixSignalContext context)
    {
        context.Cancel = true;
        _stopped = true;
        var pipeline = _running;
        // A pipeline that waits for standard input cannot be stopped gently: leave after a moment in any case.
        new Thread(() =>
            {
                Thread.Sleep(1000);
                host.Output.Dispose();
                host.Error.Dispose();
                Environment.Exit(130);
            }) { IsBackground = true }
            .Start();
        pipeline?.StopAsync();
        if (pipeline == null)
        {
            Environment.Exit(130);
        }
    }

    private void PrintNoise()
    {
        if (!NoiseSwitches.Noise)
        {
            return;
        }
        if (host.Output.Format == StreamFormat.Text)
        {
            host.UI.Write("\uFEFF");
            host.UI.WriteLine("Windows PowerShell");
            host.UI.WriteLine("Copyright (C) Microsoft Corporation. All rights reserved.");
            host.UI.WriteLine("");
        }
        host.UI.WriteProgress(0, new ProgressRecord(0, "Preparing modules for first use.", " "));
        host.UI.WriteWarningLine(
            "The names of some imported commands include unapproved verbs that might make them less discoverable.");
    }

    private bool RunFile()
    {
        _runspace.ExecutionContext.ScriptCommandProcessorShouldRethrowExit = true;
        var pipeline = _runspace.CreatePipeline();
        var command = new Command(_options.File, isScript: false, useLocalScope: false);
        foreach (var argument in _options.Arguments)
        {
            command.Parameters.Add(argument);
        }
        pipeline.Commands.Add(command);
        var (_, failure) = Execute(pipeline, ReadsInput(File.ReadAllText(_options.File)));
        return failure == null;
    }

    private bool RunText(string text, bool withInput)
    {
        if (string.IsNullOrWhiteSpace(text))
        {
            return true;
        }
        Pipeline pipeline;
        try
        {
            pipeline = _runspace.CreatePipeline(text, addToHistory: true);
        }
        catch (RuntimeException e)
        {
            Report(e);
            return false;
        }
        var (succeeded, failure) = Execute(pipeline, withInput);
        return succeeded && failure == null;
    }

    // "-Command -": statements are run as soon as they are complete; an unfinished block goes on until an empty line.
    private bool RunLines()
    {
        var succeeded = true;
        var block = new StringBuilder();
        while (!_stopped && host.ExitCode == null && host.StandardInput.ReadLine() is { } line)
        {
            if (block.Length > 0 && line.Trim().Length > 0)
            {
                block.Append('\n').Append(line);
                continue;
            }
            if (block.Length == 0)
            {
                block.Append(line);
                Parser.ParseInput(line, out _, out var errors);
                if (errors.Any(e => e.IncompleteInput))
                {
                    continue;
                }
            }
            succeeded = RunText(block.ToString(), withInput: false);
            block.Clear();
        }
        return block.Length > 0 && host.ExitCode == null ? RunText(block.ToString(), withInput: false) : succeeded;
    }

    private static bool ReadsInput(string script)
    {
        var tree = Parser.ParseInput(script, out _, out _);
        return tree.Find(a => a is VariableExpressionAst { VariablePath.UserPath : var name }
                       && name.Equals("input", StringComparison.OrdinalIgnoreCase),
                   searchNestedScriptBlocks: true)
            != null;
    }

    private (bool Succeeded, Exception Failure) Execute(Pipeline pipeline, bool withInput)
    {
        var asXml = host.Output.Format == StreamFormat.Xml;
        if (!asXml)
        {
            pipeline.Commands[0].MergeMyResults(PipelineResultTypes.Error, PipelineResultTypes.Output);
            pipeline.Commands.Add(new Command("Out-Default", isScript: false, useLocalScope: true));
        }
        pipeline.Output.DataReady += (_, _) => Drain(pipeline.Output, o => host.Output.WriteObject(o));
        pipeline.Error.DataReady += (_, _) => Drain(pipeline.Error, o => host.Error.WriteObject(o));
        using var finished = new ManualResetEventSlim();
        pipeline.StateChanged += (_, e) =>
        {
            if (e.PipelineStateInfo.State is PipelineState.Completed or PipelineState.Failed or PipelineState.Stopped)
            {
                finished.Set();
            }
        };
        _running = pipeline;
        pipeline.InvokeAsync();
        if (withInput && Console.IsInputRedirected)
        {
            // Nobody waits for this thread: a script that ends without reading all its input ends the process, too.
            new Thread(() => Feed(pipeline)) { IsBackground = true, Name = "stdin" }.Start();
        }
        else
        {
            pipeline.Input.Close();
        }
        finished.Wait();
        _running = null;
        var reason =
            pipeline.PipelineStateInfo.State == PipelineState.Failed ? pipeline.PipelineStateInfo.Reason : null;
        var succeeded = _runspace.ExecutionContext.QuestionMarkVariableValue;
        pipeline.Dispose();
        if (reason is ExitException exit)
        {
            host.SetShouldExit(LanguagePrimitives.ConvertTo<int>(exit.Argument));
            return (true, null);
        }
        if (reason != null && !_stopped)
        {
            Report(reason);
        }
        return (succeeded, reason);
    }

    private static void Drain<T>(PipelineReader<T> reader, Action<T> write)
    {
        foreach (var item in reader.NonBlockingRead())
        {
            write(item);
        }
    }

    private void Feed(Pipeline pipeline)
    {
        try
        {
            var first = host.StandardInput.ReadLine();
            if (first != null && (_options.InputFormat == StreamFormat.Xml || first.Trim() == "#< CLIXML"))
            {
                var xml = (first.StartsWith('#') ? "" : first) + host.StandardInput.ReadToEnd();
                var deserializer = new Deserializer(System.Xml.XmlReader.Create(new StringReader(xml)));
                while (!deserializer.Done())
                {
                    pipeline.Input.Write(deserializer.Deserialize());
                }
            }
            else
            {
                for (var line = first; line != null; line = host.StandardInput.ReadLine())
                {
                    pipeline.Input.Write(line);
                }
            }
        }
        catch (PipelineClosedException)
        {
        }
        catch (ObjectDisposedException)
        {
        }
        catch (Exception e)
        {
            host.UI.WriteErrorLine(e.Message);
        }
        try
        {
            pipeline.Input.Close();
        }
        catch (Exception e) when (e is PipelineClosedException or ObjectDisposedException)
        {
        }
    }

    private void Report(Exception failure)
    {
        var record = failure is IContainsErrorRecord { ErrorRecord : {} found }
            ? new ErrorRecord(found, failure)
            : new ErrorRecord(failure, "ConsoleHost.ReportException", ErrorCategory.NotSpecified, null);
        if (host.Output.Format == StreamFormat.Xml)
        {
            host.Error.WriteObject(record);
            return;
        }
        var wrapped = new PSObject(record) { WriteStream = WriteStreamType.Error };
        using var pipeline = _runspace.CreatePipeline();
        pipeline.Commands.Add(new Command("Out-Default"));
        pipeline.Input.Write(wrapped);
        pipeline.Input.Close();
        try
        {
            pipeline.Invoke();
        }
        catch (RuntimeException)
        {
            host.UI.WriteErrorLine(failure.Message);
        }
    }
}
