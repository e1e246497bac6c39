using System.Collections;
using System.Management.Automation;
using System.Runtime.InteropServices;

namespace Posh
{
    /// <summary>
    /// Types of .NET that scripts see as .NET Framework's on Windows. Only names in scripts lead here: the engine and
    /// .NET itself go on with the real types.
    /// Members that .NET Framework lacks are missing.
    /// </summary>
    internal static class Lookalikes
    {
        public static void Install()
        {
            var types = TypeAccelerators.builtinTypeAccelerators;
            types["System.IO.Path"] = typeof(Framework.Path);
            types["System.IO.Directory"] = typeof(Framework.Directory);
            types["System.Environment"] = typeof(Framework.Environment);
            types["System.Runtime.InteropServices.RuntimeInformation"] = typeof(Framework.RuntimeInformation);
        }
    }
}

namespace Posh.Framework
{
    public static class Path
    {
        public static readonly char DirectorySeparatorChar = SandboxDrives.Exist ? '\\' : '/';
        public static readonly char AltDirectorySeparatorChar = '/';
        public static readonly char VolumeSeparatorChar = SandboxDrives.Exist ? ':' : '/';
        // Lists of paths in the environment are Linux lists here.
        public static readonly char PathSeparator = System.IO.Path.PathSeparator;
        public static readonly char[] InvalidPathChars = GetInvalidPathChars();

        public static char[] GetInvalidPathChars() => [.. "\"<>|", .. Enumerable.Range(0, 32).Select(i => (char)i)];
        public static char[] GetInvalidFileNameChars() => [.. GetInvalidPathChars(), .. ":*?\\/"];

        public static string GetDirectoryName(string path) => path == "" ? throw NotLegal()
            : WindowsPaths.IsWindows(path)                               ? WindowsPaths.DirectoryName(path)
                                                                         : System.IO.Path.GetDirectoryName(path);
        public static string GetFileName(string path) => WindowsPaths.IsWindows(path)
            ? WindowsPaths.FileName(path)
            : System.IO.Path.GetFileName(path);
        public static string GetFileNameWithoutExtension(string path) => WindowsPaths.IsWindows(path)
            ? WindowsPaths.WithoutExtension(path)
            : System.IO.Path.GetFileNameWithoutExtension(path);
        public static string GetExtension(string path) => WindowsPaths.IsWindows(path)
            ? WindowsPaths.Extension(path)
            : System.IO.Path.GetExtension(path);
        public static bool HasExtension(string path) => !string.IsNullOrEmpty(GetExtension(path));
        public static string ChangeExtension(string path, string extension) => WindowsPaths.IsWindows(path)
            ? WindowsPaths.ChangeExtension(path, extension)
            : System.IO.Path.ChangeExtension(path, extension);
        public static bool IsPathRooted(string path) => WindowsPaths.IsWindows(path)
            ? WindowsPaths.IsRooted(path)
            : path == "\\" || System.IO.Path.IsPathRooted(path);
        public static string GetPathRoot(string path) => path == "" ? throw NotLegal()
            : WindowsPaths.IsWindows(path)                          ? WindowsPaths.Root(path)
                                                                    : System.IO.Path.GetPathRoot(path);

        public static string GetFullPath(string path)
        {
            ArgumentNullException.ThrowIfNull(path);
            if (string.IsNullOrWhiteSpace(path))
            {
                throw NotLegal();
            }
            var isRelative = !path.StartsWith('/') && !WindowsPaths.IsRooted(path);
            var here = SandboxDrives.ToWindows(System.Environment.CurrentDirectory);
            var isOnDrive = WindowsPaths.IsWindows(here);
            if (isRelative)
            {
                return isOnDrive ? WindowsPaths.Full(here + "\\" + path, null)
                                 : System.IO.Path.GetFullPath(path.Replace('\\', '/'));
            }
            return WindowsPaths.IsWindows(path) ? WindowsPaths.Full(path, isOnDrive ? here[..1] : "C")
                                                : System.IO.Path.GetFullPath(path);
        }

        public static string Combine(string path1, string path2)
        {
            ArgumentNullException.ThrowIfNull(path1);
            ArgumentNullException.ThrowIfNull(path2);
            var isDrive = path2.Length > 1 && path2[1] == ':' && char.IsAsciiLetter(path2[0])
                || path2.StartsWith(@"\\", StringComparison.Ordinal);
            return WindowsPaths.IsWindows(path1) || path1.Length == 0 || isDrive ? WindowsPaths.Combine(path1, path2)
                                                                                 : System.IO.Path.Combine(path1, path2);
        }

        public static string Combine(string path1, string path2, string path3) => Combine(Combine(path1, path2), path3);
        public static string Combine(string path1, string path2, string path3, string path4) => Combine(
            Combine(path1, path2, path3), path4);
        public static string Combine(
            params string[] paths) => (paths ?? throw new ArgumentNullException(nameof(paths))).Aggregate("", Combine);

        public static string GetTempPath() => WithSeparator(
            SandboxDrives.ToWindows(System.IO.Path.GetTempPath().TrimEnd('/')));
        public static string GetTempFileName() => SandboxDrives.ToWindows(System.IO.Path.GetTempFileName());
        public static string GetRandomFileName() => System.IO.Path.GetRandomFileName();

        private static string WithSeparator(string folder) => WindowsPaths.IsSeparator(folder[^1])
            ? folder
            : folder + (WindowsPaths.IsWindows(folder) ? '\\' : '/');
        private static ArgumentException NotLegal() => new("The path is not of a legal form.");
    }

    /// <summary>A System.IO.Directory that returns Windows paths when it is given one.</summary>
    public static class Directory
    {
        private static string[] List(
            IEnumerable<string> found, string asked) => found.Select(f => Answer(f, asked)).ToArray();

        // .NET appends names to the text of the folder that was asked for, after a slash.
        private static string Answer(string found, string asked)
            => WindowsPaths.IsWindows(asked) && found.StartsWith(asked, StringComparison.Ordinal) ? Path.Combine(asked, found[asked.Length..].TrimStart('/').Replace('/', '\\')) : found;

        public static string[] GetFiles(string path) => List(System.IO.Directory.GetFiles(path), path);
        public static string[] GetFiles(string path, string searchPattern) => List(
            System.IO.Directory.GetFiles(path, searchPattern), path);
        public static string[] GetFiles(string path, string searchPattern, SearchOption searchOption) => List(
            System.IO.Directory.GetFiles(path, searchPattern, searchOption), path);
        public static string[] GetDirectories(string path) => List(System.IO.Directory.GetDirectories(path), path);
        public static string[] GetDirectories(string path, string searchPattern) => List(
            System.IO.Directory.GetDirectories(path, searchPattern), path);
        public static string[] GetDirectories(string path, string searchPattern, SearchOption searchOption) => List(
            System.IO.Directory.GetDirectories(path, searchPattern, searchOption), path);
        public static string[] GetFileSystemEntries(string path) => List(
            System.IO.Directory.GetFileSystemEntries(path), path);
        public static string[] GetFileSystemEntries(string path, string searchPattern) => List(
            System.IO.Directory.GetFileSystemEntries(path, searchPattern), path);
        public static string[] GetFileSystemEntries(string path, string searchPattern, SearchOption searchOption) =>
            List(System.IO.Directory.GetFileSystemEntries(path, searchPattern, searchOption), path);
        public static IEnumerable<string> EnumerateFiles(string path) => GetFiles(path);
        public static IEnumerable<string> EnumerateFiles(string path, string searchPattern) => GetFiles(
            path, searchPattern);
        public static IEnumerable<string> EnumerateFiles(string path, string searchPattern,
            SearchOption searchOption) => GetFiles(path, searchPattern, searchOption);
        public static IEnumerable<string> EnumerateDirectories(string path) => GetDirectories(path);
        public static IEnumerable<string> EnumerateDirectories(string path, string searchPattern) => GetDirectories(
            path, searchPattern);
        public static IEnumerable<string> EnumerateDirectories(string path, string searchPattern,
            SearchOption searchOption) => GetDirectories(path, searchPattern, searchOption);
        public static IEnumerable<string> EnumerateFileSystemEntries(string path) => GetFileSystemEntries(path);
        public static IEnumerable<string> EnumerateFileSystemEntries(
            string path, string searchPattern) => GetFileSystemEntries(path, searchPattern);
        public static IEnumerable<string> EnumerateFileSystemEntries(string path, string searchPattern,
            SearchOption searchOption) => GetFileSystemEntries(path, searchPattern, searchOption);

        public static bool Exists(string path) => System.IO.Directory.Exists(path);
        public static DirectoryInfo CreateDirectory(string path) => System.IO.Directory.CreateDirectory(path);
        public static void Delete(string path) => System.IO.Directory.Delete(path);
        public static void Delete(string path, bool recursive) => System.IO.Directory.Delete(path, recursive);
        public static void Move(string sourceDirName, string destDirName) => System.IO.Directory.Move(
            sourceDirName, destDirName);
        public static DirectoryInfo GetParent(string path) => Path.GetDirectoryName(Path.GetFullPath(path)) is { }
        parent? new DirectoryInfo(parent) : null;
        public static string GetDirectoryRoot(string path) => Path.GetPathRoot(Path.GetFullPath(path));
        public static string GetCurrentDirectory() => Environment.CurrentDirectory;
        public static void SetCurrentDirectory(string path) => System.IO.Directory.SetCurrentDirectory(path);
        public static string[] GetLogicalDrives() => Environment.GetLogicalDrives();
        public static DateTime GetCreationTime(string path) => System.IO.Directory.GetCreationTime(path);
        public static DateTime GetCreationTimeUtc(string path) => System.IO.Directory.GetCreationTimeUtc(path);
        public static DateTime GetLastAccessTime(string path) => System.IO.Directory.GetLastAccessTime(path);
        public static DateTime GetLastAccessTimeUtc(string path) => System.IO.Directory.GetLastAccessTimeUtc(path);
        public static DateTime GetLastWriteTime(string path) => System.IO.Directory.GetLastWriteTime(path);
        public static DateTime GetLastWriteTimeUtc(string path) => System.IO.Directory.GetLastWriteTimeUtc(path);
        public static void SetCreationTime(string path, DateTime creationTime) => System.IO.Directory.SetCreationTime(
            path, creationTime);
        public static void SetCreationTimeUtc(
            string path, DateTime creationTimeUtc) => System.IO.Directory.SetCreationTimeUtc(path, creationTimeUtc);
        public static void SetLastAccessTime(
            string path, DateTime lastAccessTime) => System.IO.Directory.SetLastAccessTime(path, lastAccessTime);
        public static void SetLastAccessTimeUtc(string path,
            DateTime lastAccessTimeUtc) => System.IO.Directory.SetLastAccessTimeUtc(path, lastAccessTimeUtc);
        public static void SetLastWriteTime(
            string path, DateTime lastWriteTime) => System.IO.Directory.SetLastWriteTime(path, lastWriteTime);
        public static void SetLastWriteTimeUtc(
            string path, DateTime lastWriteTimeUtc) => System.IO.Directory.SetLastWriteTimeUtc(path, lastWriteTimeUtc);
    }

    public static class Environment
    {
        private static readonly Version Windows = new(10, 0, 26100, 0);

        private static string Variable(string name) => System.Environment.GetEnvironmentVariable(name) ?? "";

        public static OperatingSystem OSVersion => new(PlatformID.Win32NT, Windows);
        public static string NewLine => "\r\n";
        public static Version Version => new(4, 0, 30319, 42000);
        public static bool Is64BitOperatingSystem =>
            RuntimeInformation.OSArchitecture is Architecture.X64 or Architecture.Arm64;
        public static bool Is64BitProcess =>
            RuntimeInformation.ProcessArchitecture is Architecture.X64 or Architecture.Arm64;
        public static string MachineName => Variable("COMPUTERNAME");
        public static string UserName => Variable("USERNAME");
        public static string UserDomainName => Variable("USERDOMAIN");
        public static string SystemDirectory => Variable("SystemRoot") + @"\system32";
        public static bool UserInteractive => true;
        public static int ProcessorCount => System.Environment.ProcessorCount;
        public static int SystemPageSize => System.Environment.SystemPageSize;
        public static int TickCount => System.Environment.TickCount;
        public static long WorkingSet => System.Environment.WorkingSet;
        public static int CurrentManagedThreadId => System.Environment.CurrentManagedThreadId;
        public static bool HasShutdownStarted => System.Environment.HasShutdownStarted;
        public static string StackTrace => System.Environment.StackTrace;
        public static string CommandLine => System.Environment.CommandLine;

        public static string CurrentDirectory
        {
            get => SandboxDrives.ToWindows(System.Environment.CurrentDirectory);
            set => System.Environment.CurrentDirectory = SandboxDrives.ToLinux(value) ?? value;
        }

        public static int ExitCode
        {
            get => System.Environment.ExitCode;
            set => System.Environment.ExitCode = value;
        }

        public static string[] GetCommandLineArgs() => System.Environment.GetCommandLineArgs();
        public static string GetEnvironmentVariable(string variable) => System.Environment.GetEnvironmentVariable(
            variable);
        // There is no registry: the variables of the machine and of the user are those of the process.
        public static string GetEnvironmentVariable(
            string variable, EnvironmentVariableTarget target) => System.Environment.GetEnvironmentVariable(variable);
        public static IDictionary GetEnvironmentVariables() => System.Environment.GetEnvironmentVariables();
        public static IDictionary GetEnvironmentVariables(
            EnvironmentVariableTarget target) => System.Environment.GetEnvironmentVariables();
        public static void SetEnvironmentVariable(
            string variable, string value) => System.Environment.SetEnvironmentVariable(variable, value);

        public static void SetEnvironmentVariable(string variable, string value, EnvironmentVariableTarget target)
        {
            if (target != EnvironmentVariableTarget.Process)
            {
                throw new NotSupportedException(
                    "Environment variables of the machine or of the user are not in this host: there is no registry.");
            }
            System.Environment.SetEnvironmentVariable(variable, value);
        }

        public static string ExpandEnvironmentVariables(string name) => System.Environment.ExpandEnvironmentVariables(
            name);
        public static void Exit(int exitCode) => System.Environment.Exit(exitCode);
        public static void FailFast(string message) => System.Environment.FailFast(message);
        public static void FailFast(string message, Exception exception) => System.Environment.FailFast(
            message, exception);
        public static string[] GetLogicalDrives() => SandboxDrives.Exist
            ? SandboxDrives.All.Select(d => d.Key + @":\").ToArray()
            : System.Environment.GetLogicalDrives();

        public static string GetFolderPath(System.Environment.SpecialFolder folder) => GetFolderPath(
            folder, System.Environment.SpecialFolderOption.None);

        public static string GetFolderPath(
            System.Environment.SpecialFolder folder, System.Environment.SpecialFolderOption option)
        {
            var (variable, rest) = folder switch
            {
                System.Environment.SpecialFolder.CommonApplicationData => ("ProgramData", ""),
                System.Environment.SpecialFolder.ApplicationData => ("APPDATA", ""),
                System.Environment.SpecialFolder.LocalApplicationData => ("LOCALAPPDATA", ""),
                System.Environment.SpecialFolder.UserProfile => ("USERPROFILE", ""),
                System.Environment.SpecialFolder.Desktop or System.Environment.SpecialFolder.DesktopDirectory => ("USERPROFILE", @"\Desktop"),
                System.Environment.SpecialFolder.MyDocuments => ("USERPROFILE", @"\Documents"),
                System.Environment.SpecialFolder.MyMusic => ("USERPROFILE", @"\Music"),
                System.Environment.SpecialFolder.MyPictures => ("USERPROFILE", @"\Pictures"),
                System.Environment.SpecialFolder.MyVideos => ("USERPROFILE", @"\Videos"),
                System.Environment.SpecialFolder.Favorites => ("USERPROFILE", @"\Favorites"),
                System.Environment.SpecialFolder.StartMenu => ("APPDATA", @"\Microsoft\Windows\Start Menu"),
                System.Environment.SpecialFolder.Programs => ("APPDATA", @"\Microsoft\Windows\Start Menu\Programs"),
                System.Environment.SpecialFolder.Startup => ("APPDATA", @"\Microsoft\Windows\Start Menu\Programs\Startup"),
                System.Environment.SpecialFolder.CommonStartMenu => ("ProgramData", @"\Microsoft\Windows\Start Menu"),
                System.Environment.SpecialFolder.CommonPrograms => ("ProgramData", @"\Microsoft\Windows\Start Menu\Programs"),
                System.Environment.SpecialFolder.CommonStartup => ("ProgramData", @"\Microsoft\Windows\Start Menu\Programs\Startup"),
                System.Environment.SpecialFolder.CommonDesktopDirectory => ("PUBLIC", @"\Desktop"),
                System.Environment.SpecialFolder.CommonDocuments => ("PUBLIC", @"\Documents"),
                System.Environment.SpecialFolder.ProgramFiles => ("ProgramFiles", ""),
                System.Environment.SpecialFolder.ProgramFilesX86 => ("ProgramFiles(x86)", ""),
                System.Environment.SpecialFolder.CommonProgramFiles => ("ProgramFiles", @"\Common Files"),
                System.Environment.SpecialFolder.CommonProgramFilesX86 => ("ProgramFiles(x86)", @"\Common Files"),
                System.Environment.SpecialFolder.Windows => ("SystemRoot", ""),
                System.Environment.SpecialFolder.System => ("SystemRoot", @"\system32"),
                System.Environment.SpecialFolder.SystemX86 => ("SystemRoot", @"\SysWOW64"),
                System.Environment.SpecialFolder.Fonts => ("SystemRoot", @"\Fonts"),
                System.Environment.SpecialFolder.Resources => ("SystemRoot", @"\Resources"),
                _ => (null, ""),
            };
            var path = variable == null || Variable(variable) is not { Length: > 0 } start ? "" : start + rest;
            if (option == System.Environment.SpecialFolderOption.Create && SandboxDrives.ToLinux(path) is { } linux)
            {
                System.IO.Directory.CreateDirectory(linux);
            }
            return path;
        }
    }

    public static class RuntimeInformation
    {
        public static Architecture OSArchitecture =>
            Of(System.Environment.GetEnvironmentVariable("PROCESSOR_ARCHITEW6432") is { Length : > 0 } outer
                    ? outer
                    : System.Environment.GetEnvironmentVariable("PROCESSOR_ARCHITECTURE"));
        public static Architecture ProcessArchitecture =>
            Of(System.Environment.GetEnvironmentVariable("PROCESSOR_ARCHITECTURE"));
        public static string OSDescription => "Microsoft Windows 10.0.26100 ";
        public static string FrameworkDescription => ".NET Framework 4.8.9290.0";

        public static bool IsOSPlatform(OSPlatform osPlatform) => osPlatform == OSPlatform.Windows;

        private static Architecture Of(string name) => (name ?? "").ToUpperInvariant() switch
        {
            "ARM64" => Architecture.Arm64,
            "ARM" => Architecture.Arm,
            "X86" => Architecture.X86,
            _ => Architecture.X64,
        };
    }
}
