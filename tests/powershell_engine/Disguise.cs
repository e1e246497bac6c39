using System.Globalization;
using System.Management.Automation;
using System.Management.Automation.Runspaces;

namespace Posh;

/// <summary>Everything a script sees of its surroundings, as Windows PowerShell 5.1 would show it.</summary>
internal static class Disguise
{
    public static readonly Version PSVersion = new(5, 1, 22621, 4391);
    public static readonly CultureInfo Culture = MakeCulture();
    public const string Home = @"C:\Windows\System32\WindowsPowerShell\v1.0";

    private static readonly (string Name, string Value)[] WindowsEnvironment =
    [
        ("COMPUTERNAME", "POSH-PC"), ("USERNAME", "posh"), ("OS", "Windows_NT"),
        ("PROCESSOR_ARCHITECTURE", "AMD64"), ("SystemDrive", "C:"), ("SystemRoot", @"C:\Windows"),
        ("windir", @"C:\Windows"),
        ("ComSpec", @"C:\Windows\system32\cmd.exe"), ("ProgramData", @"C:\ProgramData"),
        ("ALLUSERSPROFILE", @"C:\ProgramData"),
        ("ProgramFiles", @"C:\Program Files"), ("ProgramFiles(x86)", @"C:\Program Files (x86)"),
        ("PUBLIC", @"C:\Users\Public"),
        ("USERPROFILE", @"C:\Users\posh"), ("APPDATA", @"C:\Users\posh\AppData\Roaming"),
        ("LOCALAPPDATA", @"C:\Users\posh\AppData\Local"),
        ("PATHEXT", ".COM;.EXE;.BAT;.CMD;.VBS;.JS;.PS1"),
    ];

    // The build has no culture data, so the few names of en-US that scripts look at are filled in here.
    private static CultureInfo MakeCulture()
    {
        var culture = (CultureInfo)CultureInfo.InvariantCulture.Clone();
        culture.DateTimeFormat.ShortDatePattern = "M/d/yyyy";
        culture.DateTimeFormat.LongDatePattern = "dddd, MMMM d, yyyy";
        culture.DateTimeFormat.ShortTimePattern = "h:mm tt";
        culture.DateTimeFormat.LongTimePattern = "h:mm:ss tt";
        culture.DateTimeFormat.FullDateTimePattern = "dddd, MMMM d, yyyy h:mm:ss tt";
        culture.DateTimeFormat.MonthDayPattern = "MMMM d";
        culture.DateTimeFormat.YearMonthPattern = "MMMM yyyy";
        culture.NumberFormat.CurrencySymbol = "$";
        return culture;
    }

    public static void PrepareEnvironment()
    {
        CultureInfo.DefaultThreadCurrentCulture = CultureInfo.CurrentCulture = Culture;
        CultureInfo.DefaultThreadCurrentUICulture = CultureInfo.CurrentUICulture = Culture;
        foreach (var (name, value) in WindowsEnvironment)
        {
            SetIfMissing(name, value);
        }
        SetIfMissing("USERDOMAIN", Environment.GetEnvironmentVariable("COMPUTERNAME"));
        var temp = SandboxDrives.Root("C") != null ? @"C:\Windows\Temp" : Path.GetTempPath().TrimEnd('/');
        SetIfMissing("TEMP", temp);
        SetIfMissing("TMP", temp);
        // .NET asks TMPDIR, scripts ask TEMP: both have to lead to the same folder.
        if (SandboxDrives.ToLinux(Environment.GetEnvironmentVariable("TEMP")) is { } folder)
        {
            Directory.CreateDirectory(folder);
            Environment.SetEnvironmentVariable("TMPDIR", folder);
        }
        SetModulePath();
        // The engine makes folders in the home of its user, and without HOME a new temporary one each time: one folder
        // serves all runs.
        var home = Path.Combine(Path.GetTempPath(), "posh-" + Environment.UserName);
        SetIfMissing("HOME", home);
        foreach (var name in new[] { "XDG_DATA_HOME", "XDG_CACHE_HOME", "XDG_CONFIG_HOME" })
        {
            Environment.SetEnvironmentVariable(name, home);
        }
        // A cache of modules would outlive a change of stand-ins.
        SetIfMissing("PSModuleAnalysisCachePath", "/dev/null");
        Environment.SetEnvironmentVariable("POWERSHELL_TELEMETRY_OPTOUT", "1");
        Environment.SetEnvironmentVariable("POWERSHELL_UPDATECHECK", "Off");
    }

    /// <summary>Sets PSModulePath. Call it again after the engine starts, which adds its own folders.</summary>
    public static void SetModulePath()
    {
        var modules = (Environment.GetEnvironmentVariable("POSH_MODULES") ?? "")
                          .Split(':', StringSplitOptions.RemoveEmptyEntries)
                          .Select(Path.GetFullPath);
        Environment.SetEnvironmentVariable("PSModulePath",
            string.Join(Path.PathSeparator, modules.Append(Path.Combine(AppContext.BaseDirectory, "Modules"))));
    }

    private static void SetIfMissing(string name, string value)
    {
        if (string.IsNullOrEmpty(Environment.GetEnvironmentVariable(name)))
        {
            Environment.SetEnvironmentVariable(name, value);
        }
    }

    /// <summary>Fakes $PSVersionTable. Call it before the engine starts, which checks module manifests and #requires
    /// against this table.</summary>
    public static void FakeVersion()
    {
        var table = PSVersionInfo.GetPSVersionTable();
        table.Clear();
        table["PSVersion"] = PSVersion;
        table["PSEdition"] = "Desktop";
        table["PSCompatibleVersions"] = new[] { new Version(1, 0), new Version(2, 0), new Version(3, 0),
            new Version(4, 0), new Version(5, 0), PSVersion };
        table["BuildVersion"] = new Version(10, 0, 22621, 4391);
        table["CLRVersion"] = new Version(4, 0, 30319, 42000);
        table["WSManStackVersion"] = new Version(3, 0);
        table["PSRemotingProtocolVersion"] = new Version(2, 3);
        table["SerializationVersion"] = new Version(1, 1, 0, 1);
    }

    /// <summary>Replaces the constants that the engine puts into every session.</summary>
    public static void FakeVariables(Runspace runspace)
    {
        var scope = runspace.ExecutionContext.EngineSessionState.GlobalScope;
        foreach (var name in new[] { "IsWindows", "IsLinux", "IsMacOS", "IsCoreCLR", "EnabledExperimentalFeatures",
                     "PSStyle" })
        {
            scope._variables.Remove(name);
        }
        Replace(scope, "PSEdition", "Desktop");
        Replace(scope, "PSHOME", Home);
        if (SandboxDrives.Root("C") != null)
        {
            Replace(scope, "HOME", Environment.GetEnvironmentVariable("USERPROFILE"));
        }
    }

    private static void Replace(SessionStateScope scope, string name, object value)
        => scope._variables[name] = new PSVariable(name, value, ScopedItemOptions.Constant | ScopedItemOptions.AllScope);
}
