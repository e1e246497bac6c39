using System.Management.Automation;
using System.Management.Automation.Runspaces;
using System.Reflection;

namespace Posh;

/// <summary>Shows the files of the sandbox drives under their Windows paths.</summary>
public static class WindowsView
{
    internal static void AddTypes(InitialSessionState state)
    {
        var file = new TypeData("System.IO.FileInfo");
        Property(file, "Name", nameof(Name));
        Property(file, "FullName", nameof(FullName));
        Property(file, "DirectoryName", nameof(DirectoryName));
        Property(file, "Directory", nameof(Directory));
        var folder = new TypeData("System.IO.DirectoryInfo");
        Property(folder, "Name", nameof(Name));
        Property(folder, "FullName", nameof(FullName));
        Property(folder, "Parent", nameof(Parent));
        Property(folder, "Root", nameof(Root));
        var stream = new TypeData("System.IO.FileStream");
        Property(stream, "Name", nameof(StreamName));
        var location = new TypeData("System.Management.Automation.PathInfo");
        Property(location, "ProviderPath", nameof(LocationProviderPath));
        var drive = new TypeData("System.Management.Automation.PSDriveInfo");
        Property(drive, "Root", nameof(DriveRoot));
        foreach (var type in new[] { file, folder, stream, location, drive })
        {
            state.Types.Add(new SessionStateTypeEntry(type, isRemove: false));
        }
    }

    private static void Property(
        TypeData type, string name, string getter) => type.Members[name] = new CodePropertyData(name, Getter(getter));

    private static void Method(TypeData type, string name, string method) => type.Members[name] = new CodeMethodData(
        name, Getter(method));

    private static MethodInfo Getter(string name) => typeof(WindowsView).GetMethod(name);

    private static readonly FieldInfo OriginalPath =
        typeof(FileSystemInfo).GetField("OriginalPath", BindingFlags.NonPublic | BindingFlags.Instance);

    /// <summary>.NET Framework's text of a file is the path it was made from: here the Windows path, or the bare
    /// name.</summary>
    internal static void SetText(FileSystemInfo file, bool nameOnly)
    {
        var windows = SandboxDrives.ToWindows(file.FullName);
        if (windows != file.FullName)
        {
            OriginalPath?.SetValue(file, nameOnly ? file.Name : windows);
        }
    }

    /// <summary>The notes that the provider puts on every file, with Windows paths.</summary>
    internal static void TranslateNotes(PSObject item)
    {
        foreach (var name in new[] { "PSPath", "PSParentPath" })
        {
            if (item.Properties[name] is PSNoteProperty { Value : string path } note
                && path.IndexOf("::", StringComparison.Ordinal) is > 0 and var at)
            {
                note.noteValue = path[..(at + 2)] + SandboxDrives.ToWindows(path[(at + 2)..]);
            }
        }
    }

    /// <summary>Formats the listing of a folder as Windows does.</summary>
    internal static void AddViews(InitialSessionState state)
    {
        var table = TableControl.Create()
            .GroupByScriptBlock("$_.PSParentPath -replace '^.*::'", null, "Directory")
            .AddHeader(width: 7, label: "Mode").AddHeader(Alignment.Right, 25, "LastWriteTime").AddHeader(Alignment.Right, 14, "Length").AddHeader(label: "Name")
            .StartRowDefinition(wrap: true)
                .AddScriptBlockColumn("[Posh.WindowsView]::Mode($_)")
                .AddScriptBlockColumn("[String]::Format('{0,10}  {1,8}', $_.LastWriteTime.ToString('d'), $_.LastWriteTime.ToString('t'))")
                .AddScriptBlockColumn("if ($_ -is [System.IO.FileInfo]) { $_.Length }")
                .AddPropertyColumn("Name")
            .EndRowDefinition().EndTable();
        var before = state.Formats.ToList();
        state.Formats.Clear();
        foreach (var type in new[] { "System.IO.DirectoryInfo", "System.IO.FileInfo" })
        {
            state.Formats.Add(new SessionStateFormatEntry(
                new ExtendedTypeDefinition(type, [new FormatViewDefinition("children", table)])));
        }
        before.ForEach(state.Formats.Add);
    }

    public static string Mode(PSObject item)
    {
        var attributes = ((FileSystemInfo)item.BaseObject).Attributes;
        char If(FileAttributes flag, char c) => (attributes & flag) != 0 ? c : '-';
        return new string([
            If(FileAttributes.Directory, 'd'), (attributes & FileAttributes.Directory) == 0 ? 'a' : '-',
            If(FileAttributes.ReadOnly, 'r'), If(FileAttributes.Hidden, 'h'), If(FileAttributes.System, 's'),
            If(FileAttributes.ReparsePoint, 'l')
        ]);
    }

    /// <summary>The same error with Windows paths in its text.</summary>
    internal static ErrorRecord Translate(ErrorRecord error)
    {
        if (!SandboxDrives.Exist)
        {
            return error;
        }
        if (error.Exception is ItemNotFoundException missing && missing.ItemName is { } name && name.Contains('/')
            && SandboxDrives.Backslashes(name) is var windows && windows != name)
        {
            var translated =
                new ItemNotFoundException(windows, "PathNotFound", "Cannot find path '{0}' because it does not exist.");
            return new ErrorRecord(translated, error._errorId.Split(',')[0], error.CategoryInfo.Category, windows);
        }
        var message = error.Exception.Message;
        var text = SandboxDrives.All.Aggregate(message,
            (m, drive) => m.Replace(drive.Value + "/", drive.Key + ":\\").Replace(drive.Key + ":/", drive.Key + ":\\"));
        if (text != message)
        {
            error.ErrorDetails ??= new ErrorDetails(text.Replace('/', '\\'));
        }
        return error;
    }

    public static string FullName(PSObject item) => SandboxDrives.ToWindows(((FileSystemInfo)item.BaseObject).FullName);

    // .NET on Linux takes the name from the given path, and does not treat a backslash as a separator.
    public static string Name(PSObject item)
    {
        var file = (FileSystemInfo)item.BaseObject;
        return SandboxDrives.IsRoot(file.FullName) ? SandboxDrives.ToWindows(file.FullName.TrimEnd('/'))
            : file.Name.Contains('\\')             ? Path.GetFileName(file.FullName.TrimEnd('/'))
                                                   : file.Name;
    }

    public static string DirectoryName(PSObject item) => SandboxDrives.ToWindows(
        ((FileInfo)item.BaseObject).DirectoryName);

    public static DirectoryInfo Directory(PSObject item) => WithText(
        ((FileInfo)item.BaseObject).Directory, nameOnly: false);

    public static DirectoryInfo Parent(PSObject item) => ((DirectoryInfo)item.BaseObject)is var folder
            && SandboxDrives.IsRoot(folder.FullName)
        ? null
        : WithText(folder.Parent, nameOnly: true);

    public static DirectoryInfo Root(PSObject item) => ((DirectoryInfo)item.BaseObject)is var folder
            && SandboxDrives.ToWindows(folder.FullName) is[_, ':', ..] path
        ? new DirectoryInfo(path[..2] + "\\")
        : folder.Root;

    public static string StreamName(PSObject item) => SandboxDrives.ToWindows(((FileStream)item.BaseObject).Name);

    private static DirectoryInfo WithText(DirectoryInfo folder, bool nameOnly)
    {
        if (folder != null)
        {
            SetText(folder, nameOnly && !SandboxDrives.IsRoot(folder.FullName));
        }
        return folder;
    }

    public static string LocationProviderPath(PSObject item) => SandboxDrives.ToWindows(
        ((PathInfo)item.BaseObject).ProviderPath);

    public static string DriveRoot(PSObject item) => SandboxDrives.ToWindows(((PSDriveInfo)item.BaseObject).Root);
}
