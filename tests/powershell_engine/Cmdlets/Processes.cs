using System.ComponentModel;
using System.Diagnostics;
using System.Management.Automation;
using Posh;

namespace Microsoft.PowerShell.Commands;

[Cmdlet(VerbsCommon.Get, "Process", DefaultParameterSetName = "Name")]
public sealed class GetProcessCommand : PSCmdlet
{
    [Parameter(Position = 0, ParameterSetName = "Name", ValueFromPipelineByPropertyName = true)]
    [Alias("ProcessName")]
    public string[] Name { get; set; }

    [Parameter(ParameterSetName = "Id", Mandatory = true, ValueFromPipelineByPropertyName = true)]
    [Alias("PID")]
    public int[] Id { get; set; }

    [Parameter(ParameterSetName = "InputObject", Mandatory = true, ValueFromPipeline = true)]
    public Process[] InputObject { get; set; }

    [Parameter]
    [Alias("Cn")]
    public string[] ComputerName { get; set; }

    [Parameter]
    public SwitchParameter Module { get; set; }

    [Parameter]
    [Alias("FV", "FVI")]
    public SwitchParameter FileVersionInfo { get; set; }

    protected override void ProcessRecord()
    {
        if (InputObject != null)
        {
            WriteObject(InputObject, enumerateCollection: true);
            return;
        }
        foreach (var id in Id ?? [])
        {
            try
            {
                WriteObject(Process.GetProcessById(id));
            }
            catch (ArgumentException)
            {
                Fail($"Cannot find a process with the process identifier {id}.", "NoProcessFoundForGivenId", id);
            }
        }
        foreach (var name in Id != null ? [] : Name ?? ["*"])
        {
            var pattern = new WildcardPattern(name, WildcardOptions.IgnoreCase);
            var found = Process.GetProcesses()
                            .Where(p => pattern.IsMatch(p.ProcessName))
                            .OrderBy(p => p.ProcessName, StringComparer.OrdinalIgnoreCase)
                            .ToList();
            found.ForEach(WriteObject);
            if (found.Count == 0 && !WildcardPattern.ContainsWildcardCharacters(name))
            {
                Fail($"Cannot find a process with the name \"{name}\". Verify the process name and call the cmdlet again.", "NoProcessFoundForGivenName", name);
            }
        }
    }

    private void Fail(string message, string id, object target) => WriteError(
        new ErrorRecord(new ProcessCommandException(message), id, ErrorCategory.ObjectNotFound, target));
}

public sealed class ProcessCommandException(string message) : SystemException(message);

[Cmdlet(VerbsLifecycle.Stop, "Process", DefaultParameterSetName = "Id", SupportsShouldProcess = true)]
public sealed class StopProcessCommand : PSCmdlet
{
    [Parameter(Position = 0, ParameterSetName = "Id", Mandatory = true, ValueFromPipelineByPropertyName = true)]
    public int[] Id { get; set; }

    [Parameter(ParameterSetName = "Name", Mandatory = true, ValueFromPipelineByPropertyName = true)]
    [Alias("ProcessName")]
    public string[] Name { get; set; }

    [Parameter(Position = 0, ParameterSetName = "InputObject", Mandatory = true, ValueFromPipeline = true)]
    public Process[] InputObject { get; set; }

    [Parameter]
    public SwitchParameter PassThru { get; set; }

    [Parameter]
    public SwitchParameter Force { get; set; }

    protected override void ProcessRecord()
    {
        foreach (var process in Targets().Where(p => ShouldProcess($"{p.ProcessName} ({p.Id})")))
        {
            try
            {
                process.Kill();
                if (PassThru)
                {
                    WriteObject(process);
                }
            }
            catch (Exception e) when (e is Win32Exception or InvalidOperationException)
            {
                WriteError(new ErrorRecord(new ProcessCommandException($"Cannot stop process \"{process.ProcessName} ({process.Id})\" because of the following error: {e.Message}"), "CouldNotStopProcess", ErrorCategory.CloseError, process));
            }
        }
    }

    private IEnumerable<Process> Targets()
    {
        var all = new List<Process>(InputObject ?? []);
        foreach (var id in Id ?? [])
        {
            try
            {
                all.Add(Process.GetProcessById(id));
            }
            catch (ArgumentException)
            {
                WriteError(new ErrorRecord(
                    new ProcessCommandException($"Cannot find a process with the process identifier {id}."),
                    "NoProcessFoundForGivenId", ErrorCategory.ObjectNotFound, id));
            }
        }
        foreach (var name in Name ?? [])
        {
            var found = Process.GetProcesses()
                            .Where(p => new WildcardPattern(name, WildcardOptions.IgnoreCase).IsMatch(p.ProcessName))
                            .ToList();
            if (found.Count == 0 && !WildcardPattern.ContainsWildcardCharacters(name))
            {
                WriteError(new ErrorRecord(new ProcessCommandException($"Cannot find a process with the name \"{name}\". Verify the process name and call the cmdlet again."), "NoProcessFoundForGivenName", ErrorCategory.ObjectNotFound, name));
            }
            all.AddRange(found);
        }
        return all;
    }
}

[Cmdlet(VerbsLifecycle.Start, "Process", DefaultParameterSetName = "Default")]
public sealed class StartProcessCommand : PSCmdlet
{
    [Parameter(Position = 0, Mandatory = true)]
    [Alias("PSPath")]
    [ValidateNotNullOrEmpty]
    public string FilePath { get; set; }

    [Parameter(Position = 1)]
    [Alias("Args")]
    public string[] ArgumentList { get; set; }

    [Parameter(ParameterSetName = "Default")]
    [Credential]
    public PSCredential Credential { get; set; }

    [Parameter]
    public string WorkingDirectory { get; set; }

    [Parameter(ParameterSetName = "Default")]
    [Alias("Lup")]
    public SwitchParameter LoadUserProfile { get; set; }

    [Parameter(ParameterSetName = "Default")]
    [Alias("nnw")]
    public SwitchParameter NoNewWindow { get; set; }

    [Parameter]
    public SwitchParameter PassThru { get; set; }

    [Parameter(ParameterSetName = "Default")]
    [Alias("RSE")]
    public string RedirectStandardError { get; set; }

    [Parameter(ParameterSetName = "Default")]
    [Alias("RSI")]
    public string RedirectStandardInput { get; set; }

    [Parameter(ParameterSetName = "Default")]
    [Alias("RSO")]
    public string RedirectStandardOutput { get; set; }

    [Parameter(ParameterSetName = "UseShellExecute")]
    public string Verb { get; set; }

    [Parameter]
    public ProcessWindowStyle WindowStyle { get; set; }

    [Parameter]
    public SwitchParameter Wait { get; set; }

    [Parameter(ParameterSetName = "Default")]
    public SwitchParameter UseNewEnvironment { get; set; }

    protected override void BeginProcessing()
    {
        var start = new ProcessStartInfo(SandboxDrives.ToLinux(FilePath) ?? FilePath, string.Join(" ", ArgumentList ?? []))
        {
            WorkingDirectory = WorkingDirectory != null ? SessionState.Path.GetUnresolvedProviderPathFromPSPath(WorkingDirectory) : SessionState.Path.CurrentFileSystemLocation.ProviderPath,
            RedirectStandardOutput = RedirectStandardOutput != null,
            RedirectStandardError = RedirectStandardError != null,
            RedirectStandardInput = RedirectStandardInput != null,
        };
        Process process;
        try
        {
            process = Process.Start(start);
        }
        catch (Exception e) when (e is Win32Exception or InvalidOperationException)
        {
            ThrowTerminatingError(new ErrorRecord(
                new InvalidOperationException($"This command cannot be run due to the error: {e.Message}."),
                "InvalidOperationException", ErrorCategory.InvalidOperation, null));
            return;
        }
        var copies = Redirect(process);
        if (Wait)
        {
            process.WaitForExit();
            Task.WaitAll([.. copies]);
        }
        if (PassThru)
        {
            WriteObject(process);
        }
    }

    private List<Task> Redirect(Process process)
    {
        var copies = new List<Task>();
        void Copy(string file, StreamReader from)
        {
            if (file != null)
            {
                var target = File.Create(SessionState.Path.GetUnresolvedProviderPathFromPSPath(file));
                copies.Add(from.BaseStream.CopyToAsync(target).ContinueWith(_ => target.Dispose()));
            }
        }
        Copy(RedirectStandardOutput, start(process.StartInfo.RedirectStandardOutput, () => process.StandardOutput));
        Copy(RedirectStandardError, start(process.StartInfo.RedirectStandardError, () => process.StandardError));
        if (RedirectStandardInput != null)
        {
            using var source =
                File.OpenRead(SessionState.Path.GetUnresolvedProviderPathFromPSPath(RedirectStandardInput));
            source.CopyTo(process.StandardInput.BaseStream);
            process.StandardInput.Close();
        }
        return copies;

        static StreamReader start(bool redirected, Func<StreamReader> get) => redirected ? get() : null;
    }
}
