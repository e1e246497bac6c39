using System.Text.RegularExpressions;

namespace Posh;

/// <summary>The folders of POSH_DRIVES that stand for the drives of a Windows machine.</summary>
internal static class SandboxDrives
{
    private static readonly SortedDictionary<string, string> Roots = Find();

    public static bool Exist => Roots.Count > 0;
    public static KeyValuePair<string, string>[] All
    {
        get
        {
            lock (Roots)
            {
                return Roots.ToArray();
            }
        }
    }


    /// <summary>The folder of a drive, or null. A drive that came after the start is found, too.</summary>
    public static string Root(string letter)
    {
        lock (Roots)
        {
            if (!Roots.TryGetValue(letter, out var root) && Exist && letter.Length == 1
                && char.IsAsciiLetter(letter[0]))
            {
                foreach (var (name, folder) in Find())
                {
                    Roots.TryAdd(name, folder);
                }
                root = Roots.GetValueOrDefault(letter);
            }
            return root;
        }
    }

    private static SortedDictionary<string, string> Find()
    {
        var roots = new SortedDictionary<string, string>(StringComparer.OrdinalIgnoreCase);
        if (Environment.GetEnvironmentVariable("POSH_DRIVES") is { Length: > 0 } folder && Directory.Exists(folder))
        {
            foreach (var drive in Directory.GetDirectories(Path.GetFullPath(folder)))
            {
                if (Regex.IsMatch(Path.GetFileName(drive), "^[A-Za-z]$"))
                {
                    roots[Path.GetFileName(drive).ToUpperInvariant()] = drive;
                }
            }
        }
        return roots;
    }

    public static bool IsRoot(string linuxPath) => All.Any(d => d.Value == linuxPath.TrimEnd('/'));

    /// <summary>The Linux path of a Windows path, or null when it is not on one of the drives.</summary>
    public static string ToLinux(string windowsPath)
    {
        if (windowsPath is not { Length: >= 2 } || windowsPath[1] != ':' || Root(windowsPath[..1]) is not { } root)
        {
            return null;
        }
        var rest = windowsPath[2..].Replace('\\', '/').Trim('/');
        return FoldCase(rest.Length == 0 ? root : root + "/" + rest);
    }

    /// <summary>The Windows path of a Linux path, or the path itself when it is not on one of the drives.</summary>
    public static string ToWindows(string linuxPath)
    {
        if (linuxPath == null)
        {
            return null;
        }
        foreach (var (letter, root) in All)
        {
            if (linuxPath == root)
            {
                return letter + @":\";
            }
            if (linuxPath.StartsWith(root + "/", StringComparison.Ordinal))
            {
                return letter + ":" + linuxPath[root.Length..].Replace('/', '\\');
            }
        }
        return linuxPath;
    }

    /// <summary>A Windows path with one kind of separator; anything else unchanged.</summary>
    public static string Backslashes(string path)
        => Exist && path != null && Regex.IsMatch(path, @"^[A-Za-z]:|^[\\/]{2}|^[^/:]*\\") ? path.Replace('/', '\\') : path;

    /// <summary>Spells the path like the files that exist, because Windows ignores case.</summary>
    public static string FoldCase(string linuxPath)
    {
        if (!Exist || File.Exists(linuxPath) || Directory.Exists(linuxPath))
        {
            return linuxPath;
        }
        var root =
            All.Select(d => d.Value).FirstOrDefault(r => linuxPath.StartsWith(r + "/", StringComparison.Ordinal));
        if (root == null)
        {
            return linuxPath;
        }
        var found = root;
        foreach (var name in linuxPath[(root.Length + 1)..].Split('/', StringSplitOptions.RemoveEmptyEntries))
        {
            var exact = Path.Combine(found, name);
            if (!File.Exists(exact) && !Directory.Exists(exact) && Directory.Exists(found))
            {
                exact = Directory.EnumerateFileSystemEntries(found).FirstOrDefault(
                            e => Path.GetFileName(e).Equals(name, StringComparison.OrdinalIgnoreCase))
                    ?? exact;
            }
            found = exact;
        }
        return found;
    }
}
