namespace Posh;

/// <summary>The text rules of .NET Framework's System.IO.Path for paths of Windows.</summary>
internal static class WindowsPaths
{
    /// <summary>Whether the path starts with a drive, or has a backslash and is no Linux path.</summary>
    public static bool IsWindows(string path) => path is { Length : > 1 } && path[1] == ':'
            && char.IsAsciiLetter(path[0])
        || path is { Length : > 0 } && path[0] != '/' && path.Contains('\\');

    public static bool IsSeparator(char c) => c is '\\' or '/';

    public static void Check(string path)
    {
        foreach (var c in path)
        {
            if (c is '"' or '<' or '>' or '|' or < ' ')
            {
                throw new ArgumentException("Illegal characters in path.");
            }
        }
    }

    public static bool IsRooted(string path) => path.Length >= 1 && IsSeparator(path[0])
        || path.Length >= 2 && path[1] == ':';

    private static bool IsExtended(string path) => path.StartsWith(@"\\?\", StringComparison.Ordinal);

    private static int RootLength(string path)
    {
        if (IsExtended(path) || path.StartsWith(@"\\.\", StringComparison.Ordinal))
        {
            var end = path.IndexOf('\\', 4);
            return end < 0 ? path.Length : path.IndexOf(':') == end - 1 ? end + 1 : end;
        }
        if (path.Length >= 2 && IsSeparator(path[0]) && IsSeparator(path[1]))
        {
            // \\server\share
            var at = 2;
            for (var names = 2; at < path.Length && (!IsSeparator(path[at]) || --names > 0); at++)
            {
            }
            return at;
        }
        if (path.Length >= 1 && IsSeparator(path[0]))
        {
            return 1;
        }
        return path.Length >= 2 && path[1] == ':' ? path.Length >= 3 && IsSeparator(path[2]) ? 3 : 2 : 0;
    }

    /// <summary>Turns each run of separators into one backslash; a share keeps its first two.</summary>
    private static string OneSeparator(string path)
    {
        if (IsExtended(path))
        {
            return path;
        }
        var text = new System.Text.StringBuilder(path.Length);
        for (var i = 0; i < path.Length; i++)
        {
            if (!IsSeparator(path[i]))
            {
                text.Append(path[i]);
            }
            else if (i < 2 || !IsSeparator(path[i - 1]))
            {
                text.Append('\\');
            }
        }
        return text.ToString();
    }

    public static string DirectoryName(string path)
    {
        Check(path);
        path = OneSeparator(path);
        var root = RootLength(path);
        if (path.Length <= root)
        {
            return null;
        }
        var end = path.Length;
        while (end > root && path[--end] != '\\')
        {
        }
        return path[..end];
    }

    private static int NameStart(string path)
    {
        var at = path.Length;
        while (at > 0 && !IsSeparator(path[at - 1]) && path[at - 1] != ':')
        {
            at--;
        }
        return at;
    }

    public static string FileName(string path)
    {
        Check(path);
        return path[NameStart(path)..];
    }

    public static string WithoutExtension(string path)
    {
        var name = FileName(path);
        var dot = name.LastIndexOf('.');
        return dot < 0 ? name : name[..dot];
    }

    public static string Extension(string path)
    {
        var name = FileName(path);
        var dot = name.LastIndexOf('.');
        return dot < 0 || dot == name.Length - 1 ? "" : name[dot..];
    }

    public static string ChangeExtension(string path, string extension)
    {
        var name = FileName(path);
        var dot = name.LastIndexOf('.');
        var stem = dot < 0 ? path : path[..(path.Length - name.Length + dot)];
        return extension == null || path.Length == 0 ? stem : stem + (extension.StartsWith('.') ? "" : ".") + extension;
    }

    public static string Combine(string first, string second)
    {
        Check(first);
        Check(second);
        if (second.Length == 0 || first.Length == 0 || IsRooted(second))
        {
            return second.Length == 0 ? first : second;
        }
        return first + (IsSeparator(first[^1]) || first[^1] == ':' ? "" : "\\") + second;
    }

    public static string Root(string path)
    {
        Check(path);
        path = OneSeparator(path);
        return path[..RootLength(path)];
    }

    /// <param name="currentDrive">The letter of the drive that a path without one is on.</param>
    public static string Full(string path, string currentDrive)
    {
        if (IsExtended(path))
        {
            return path;
        }
        Check(path);
        if (path.IndexOf(':', Math.Min(path.Length, 2)) >= 0)
        {
            throw new NotSupportedException("The given path's format is not supported.");
        }
        path = OneSeparator(path);
        if (path[0] == '\\' && (path.Length == 1 || path[1] != '\\'))
        {
            path = currentDrive + ":" + path;
        }
        var root = path[..RootLength(path)];
        var isShare = root.StartsWith(@"\\", StringComparison.Ordinal);
        if (isShare && root.Trim('\\').IndexOf('\\') < 0)
        {
            throw new ArgumentException(@"The UNC path should be of the form \\server\share.");
        }
        var rest = path[root.Length..].TrimEnd(' ');
        var isFolder = rest.Length > 0 && rest[^1] == '\\';
        var parts = new List<string>();
        foreach (var part in rest.Split('\\', StringSplitOptions.RemoveEmptyEntries))
        {
            if (part == ".." && parts.Count > 0)
            {
                parts.RemoveAt(parts.Count - 1);
            }
            else if (part is not ("." or ".."))
            {
                parts.Add(part.EndsWith('.') ? part[..^1] : part);
            }
        }
        if (parts.Count > 0 && !isFolder)
        {
            parts[^1] = parts[^1].TrimEnd('.', ' ');
            parts.RemoveAll(p => p.Length == 0);
        }
        root = root.TrimEnd('\\') is { Length: 2 } drive && drive[1] == ':' ? drive + "\\" : root;
        var separator = parts.Count > 0 && root[^1] != '\\' ? "\\" : "";
        return root + separator + string.Join('\\', parts) + (isFolder && (parts.Count > 0 || isShare) ? "\\" : "");
    }
}
