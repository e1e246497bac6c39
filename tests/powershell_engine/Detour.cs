using System.Management.Automation;
using System.Reflection;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace Posh;

/// <summary>
/// Replaces methods of the engine and of .NET, where there is no other way to look like Windows. A method's first
/// instructions become a jump. The code must stay where it is, so build.ps1 tells .NET to compile no method twice.
/// </summary>
internal static unsafe class Detour
{
    private const int PageSize = 4096;
    private const int JumpLength = 12;
    private const int ReadWriteExecute = 7;
    private const int ReadExecute = 5;

    [DllImport("libc", EntryPoint = "mprotect")]
    private static extern int Protect(nint address, nint length, int protection);

    public static bool Replace(Type type, string name, nint replacement)
    {
        var method = type.GetMethods(BindingFlags.Instance | BindingFlags.Static | BindingFlags.NonPublic
                             | BindingFlags.Public | BindingFlags.DeclaredOnly)
                         .SingleOrDefault(m => m.Name == name);
        if (method == null)
        {
            Console.Error.WriteLine(
                $"posh: {type.Name}.{name} is not in this engine: some of the likeness to 5.1 is missing");
            return false;
        }
        RuntimeHelpers.PrepareMethod(method.MethodHandle);
        var code = FollowJumps((byte*)method.MethodHandle.GetFunctionPointer());
        var page = (nint)code & ~(PageSize - 1);
        var length = (nint)code + JumpLength - page;
        if (Protect(page, length, ReadWriteExecute) != 0)
        {
            Console.Error.WriteLine(
                $"posh: {type.Name}.{name} cannot be replaced on this system: some of the likeness to 5.1 is missing");
            return false;
        }
        // mov rax, replacement; jmp rax
        code[0] = 0x48;
        code[1] = 0xB8;
        *(long*)(code + 2) = replacement;
        code[10] = 0xFF;
        code[11] = 0xE0;
        Protect(page, length, ReadExecute);
        return true;
    }

    private static byte* FollowJumps(byte* code)
    {
        while (true)
        {
            if (code[0] == 0xFF && code[1] == 0x25)
            {
                code = *(byte**)(code + 6 + *(int*)(code + 2));
            }
            else if (code[0] == 0xE9)
            {
                code += 5 + *(int*)(code + 1);
            }
            else
            {
                return code;
            }
        }
    }

    /// <summary>Lets .NET itself find the sandbox drives, and locations print with backslashes.</summary>
    public static void InstallDrives()
    {
        if (SandboxDrives.Exist)
        {
            delegate*<string, string> fullPath = &FullPath;
            Replace(typeof(Path), "GetFullPathInternal", (nint)fullPath);
            delegate*<PathInfo, string> locationText = &LocationText;
            Replace(typeof(PathInfo), "ToString", (nint)locationText);
        }
    }

    /// <summary>"#requires" has to be judged as 5.1 Desktop does.</summary>
    public static void InstallVersion()
    {
        delegate*<ExternalScriptInfo, void> version = &VerifyVersion;
        Replace(typeof(CommandDiscovery), "VerifyPSVersion", (nint)version);
        delegate*<ExternalScriptInfo, void> edition = &VerifyEdition;
        Replace(typeof(CommandDiscovery), "VerifyPSEdition", (nint)edition);
    }

    /// <summary>Makes Start-Job fail, because posh has no second process for a job.</summary>
    public static void InstallStartJob()
    {
        delegate*<Microsoft.PowerShell.Commands.StartJobCommand, void> startJob = &RefuseJob;
        Replace(typeof(Microsoft.PowerShell.Commands.StartJobCommand), "BeginProcessing", (nint)startJob);
    }

    private static void RefuseJob(Microsoft.PowerShell.Commands.StartJobCommand command)
        => command.ThrowTerminatingError(new ErrorRecord(
            new PSNotSupportedException("Start-Job is not in this host: there are no background jobs."),
            "NotInThisHost", ErrorCategory.NotImplemented, null));

    private static void VerifyVersion(ExternalScriptInfo script)
    {
        if (script.RequiresPSVersion is { } wanted && (wanted.Major > 5 || wanted.Major == 5 && wanted.Minor > 1))
        {
            throw new ScriptRequiresException(
                script.Name, wanted, Disguise.PSVersion.ToString(), "ScriptRequiresUnmatchedPSVersion");
        }
    }

    private static void VerifyEdition(ExternalScriptInfo script)
    {
        if (script.RequiresPSEditions?.ToList() is { Count : > 0 } editions
            && !editions.Contains("Desktop", StringComparer.OrdinalIgnoreCase))
        {
            throw new RuntimeException($"The script '{script.Name}' cannot be run because it contained a \"#requires\" statement for PowerShell editions '{string.Join(',', editions)}'. The edition of PowerShell that is required by the script does not match the currently running PowerShell Desktop edition.");
        }
    }

    private static string FullPath(string path)
    {
        if (path.StartsWith(@"\\?\", StringComparison.Ordinal) && path.Length > 4)
        {
            path = path[4..];
        }
        string root = null;
        if (path.Length > 1 && path[0] != '/' && (path[1] == ':' || path.Contains('\\')))
        {
            (root, path) = SplitDrive(path);
        }
        var parts = new List<string>();
        foreach (var part in (root != null || path[0] == '/' ? path : Environment.CurrentDirectory + "/" + path)
                     .Split('/', StringSplitOptions.RemoveEmptyEntries))
        {
            if (part == "..")
            {
                if (parts.Count > 0)
                {
                    parts.RemoveAt(parts.Count - 1);
                }
            }
            else if (part != ".")
            {
                parts.Add(part);
            }
        }
        var full = root + "/" + string.Join('/', parts);
        full = root == null ? full : SandboxDrives.FoldCase(full.TrimEnd('.', ' ', '/'));
        return full + (full[^1] != '/' && path.EndsWith('/') ? "/" : "");
    }

    /// <summary>The folder of the drive that a path of Windows is on, and the rest with slashes; null for a path that
    /// is not on a drive.</summary>
    private static (string Root, string Remainder) SplitDrive(string path)
    {
        if (path[1] == ':')
        {
            return SandboxDrives.Root(path[..1]) is { } root ? (root, path[2..].Replace('\\', '/')) : (null, path);
        }
        var rest = path.Replace('\\', '/');
        var isOnCurrentDrive = path[0] == '\\' && path is not [_, '\\', ..];
        return isOnCurrentDrive ? (SandboxDrives.Root(SandboxDrives.ToWindows(Environment.CurrentDirectory)[..1])
                       ?? SandboxDrives.Root("C"),
                   rest)
                                : (null, path[0] == '\\' ? path : rest);
    }

    private static string LocationText(PathInfo location)
    {
        if (location._drive is not { Hidden: false } drive)
        {
            return LocationGlobber.GetProviderQualifiedPath(location._path, location._provider);
        }
        var text = LocationGlobber.GetDriveQualifiedPath(location._path, drive);
        return SandboxDrives.Root(drive.Name) == null ? text : SandboxDrives.Backslashes(text);
    }
}
