using System.Management.Automation;
using System.Management.Automation.Runspaces;
using System.Reflection;

namespace Posh;

/// <summary>The commands, aliases, variables and drives that a new session starts with.</summary>
internal static class SessionContents
{
    private static readonly HashSet<string> ManagementNouns = new(StringComparer.OrdinalIgnoreCase)
    {
        "Content", "Item", "ChildItem", "Location", "Path", "Process",
    };

    private static readonly string[] NewerThanFive =
    [
        "Switch-Process", "Get-PSSubsystem", "Enable-ExperimentalFeature", "Disable-ExperimentalFeature",
        "Get-ExperimentalFeature", "New-PSTransportOption",
    ];

    public static string ModuleOf(string command)
        => ManagementNouns.Contains(command[(command.IndexOf('-') + 1)..]) ? "Microsoft.PowerShell.Management"
                                                                           : "Microsoft.PowerShell.Utility";

    public static IEnumerable<(string Name, Type Type)> Cmdlets()
        => from type in typeof(SessionContents).Assembly.GetTypes()
           let cmdlet = type.GetCustomAttribute<CmdletAttribute>(inherit: false)
           where cmdlet != null
           select (cmdlet.VerbName + "-" + cmdlet.NounName, type);

    public static InitialSessionState Create()
    {
        var state = InitialSessionState.CreateDefault2();
        foreach (var name in NewerThanFive)
        {
            state.Commands.Remove(name, null);
        }
        foreach (var name in new[] { "exec", "cd~" })
        {
            state.Commands.Remove(name, null);
        }
        var modules =
            new[] { "Microsoft.PowerShell.Utility", "Microsoft.PowerShell.Management" }.ToDictionary(n => n, Describe);
        foreach (var (name, type) in Cmdlets())
        {
            var entry = new SessionStateCmdletEntry(name, type, null);
            entry.SetPSSnapIn(modules[ModuleOf(name)]);
            state.Commands.Add(entry);
        }
        foreach (var (name, command) in Aliases.All)
        {
            state.Commands.Remove(name, typeof(SessionStateAliasEntry));
            state.Commands.Add(new SessionStateAliasEntry(name, command, "", ScopedItemOptions.AllScope));
        }
        state.Variables.Add(new SessionStateVariableEntry("ErrorView", ErrorView.NormalView, ""));
        AddTypes(state);
        return state;
    }

    private static PSSnapInInfo Describe(string module)
        => new(module, isDefault: true, AppContext.BaseDirectory, typeof(SessionContents).Assembly.FullName, module, new Version(5, 1), new Version(3, 1, 0, 0), [], [], null, null);

    private static void AddTypes(InitialSessionState state)
    {
        var array = new TypeData("System.Array");
        array.Members["Count"] = new AliasPropertyData("Count", "Length");
        state.Types.Add(new SessionStateTypeEntry(array, isRemove: false));
        if (SandboxDrives.Exist)
        {
            WindowsView.AddTypes(state);
            WindowsView.AddViews(state);
        }
    }

    /// <summary>Adds the drives and settings that need an open session.</summary>
    public static void Finish(Runspace runspace)
    {
        var state = runspace.ExecutionContext.SessionState;
        var provider = state.Provider.GetOne("FileSystem");
        foreach (var (letter, root) in SandboxDrives.All)
        {
            state.Drive.New(new PSDriveInfo(letter, provider, root, letter, null), "Global");
        }
        if (SandboxDrives.Root("C") != null)
        {
            state.Path.SetLocation(@"C:\");
        }
        Disguise.SetModulePath();
        Lookalikes.Install();
        RemoveColors();
    }

    // 5.1 prints no colors of its own: with the engine's styles, tables would carry escape sequences.
    private static void RemoveColors()
    {
        PSStyle.Instance.OutputRendering = OutputRendering.PlainText;
        foreach (var part in new object[] { PSStyle.Instance.Formatting, PSStyle.Instance.FileInfo,
                     PSStyle.Instance.Progress })
        {
            foreach (var property in part.GetType()
                         .GetProperties(BindingFlags.Public | BindingFlags.Instance)
                         .Where(p => p.CanWrite && p.PropertyType == typeof(string)))
            {
                property.SetValue(part, "");
            }
        }
        typeof(PSStyle)
            .GetField("<Reset>k__BackingField", BindingFlags.NonPublic | BindingFlags.Instance)
            ?.SetValue(PSStyle.Instance, "");
    }
}

internal static class Aliases
{
    public static readonly (string Name, string Command)[] All =
    [
        ("?", "Where-Object"), ("where", "Where-Object"), ("%", "ForEach-Object"), ("foreach", "ForEach-Object"),
        ("select", "Select-Object"), ("sort", "Sort-Object"), ("gci", "Get-ChildItem"), ("ls", "Get-ChildItem"),
        ("dir", "Get-ChildItem"), ("gi", "Get-Item"), ("ri", "Remove-Item"), ("rm", "Remove-Item"),
        ("del", "Remove-Item"), ("erase", "Remove-Item"), ("rd", "Remove-Item"), ("rmdir", "Remove-Item"),
        ("ni", "New-Item"), ("mi", "Move-Item"), ("mv", "Move-Item"), ("move", "Move-Item"), ("ci", "Copy-Item"),
        ("cp", "Copy-Item"), ("copy", "Copy-Item"), ("cpi", "Copy-Item"), ("gc", "Get-Content"),
        ("cat", "Get-Content"), ("type", "Get-Content"), ("sc", "Set-Content"), ("sl", "Set-Location"),
        ("cd", "Set-Location"), ("chdir", "Set-Location"), ("gps", "Get-Process"), ("ps", "Get-Process"),
        ("spps", "Stop-Process"), ("kill", "Stop-Process"), ("saps", "Start-Process"), ("start", "Start-Process"),
        ("iex", "Invoke-Expression"), ("nal", "New-Alias"), ("sleep", "Start-Sleep"), ("ft", "Format-Table"),
        ("fl", "Format-List"), ("gcm", "Get-Command"), ("gmo", "Get-Module"), ("ipmo", "Import-Module"),
        ("rmo", "Remove-Module"), ("nmo", "New-Module"), ("oh", "Out-Host"), ("icm", "Invoke-Command"),
        ("h", "Get-History"), ("history", "Get-History"), ("man", "help"), ("md", "mkdir"), ("cls", "Clear-Host"),
        ("clear", "Clear-Host"), ("gjb", "Get-Job"), ("sajb", "Start-Job"), ("rcjb", "Receive-Job"),
        ("rjb", "Remove-Job"), ("spjb", "Stop-Job"), ("wjb", "Wait-Job"),
    ];
}
