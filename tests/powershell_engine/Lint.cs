using System.Management.Automation;
using System.Management.Automation.Language;
using System.Management.Automation.Runspaces;

namespace Posh;

/// <summary>"posh --lint": looks for what would fail on Windows PowerShell 5.1 without running the script.</summary>
internal sealed class Lint
{
    private readonly List<(string File, int Line, int Column, string Message)> _found = [];
    private readonly List<string> _files = [];
    // The programs that every Windows has on its path. The linter ignores the path of its own machine.
    private static readonly HashSet<string> WindowsPrograms = new(StringComparer.OrdinalIgnoreCase)
    {
        "arp", "attrib", "bcdedit", "certutil", "cmd", "curl", "diskpart", "dism", "findstr", "hostname", "icacls",
        "ipconfig", "msiexec", "net", "netsh",
        "netstat", "nslookup", "ping", "powershell", "reg", "robocopy", "route", "sc", "schtasks", "scp", "sfc",
        "shutdown", "ssh", "systeminfo",
        "takeown", "tar", "taskkill", "tasklist", "tracert", "wevtutil", "where", "whoami", "wsl", "xcopy",
    };

    private bool _ascii;
    private string _modules;
    private Runspace _runspace;

    public static int Run(string[] arguments)
    {
        var lint = new Lint();
        if (!lint.ReadArguments(arguments))
        {
            Console.Error.WriteLine("usage: posh --lint [--ascii] [--modules DIR] FILE...");
            return 2;
        }
        lint._files.ForEach(lint.CheckFile);
        foreach (var (file, line, column, message) in lint._found.OrderBy(f => lint._files.IndexOf(f.File))
                     .ThenBy(f => f.Line)
                     .ThenBy(f => f.Column))
        {
            Console.Out.WriteLine($"{file}:{line}:{column}: {message}");
        }
        return lint._found.Exists(f => !f.Message.StartsWith("note: ", StringComparison.Ordinal)) ? 1 : 0;
    }

    private bool ReadArguments(string[] arguments)
    {
        for (var i = 0; i < arguments.Length; i++)
        {
            if (arguments[i] == "--ascii")
            {
                _ascii = true;
            }
            else if (arguments[i] == "--modules" && i + 1 < arguments.Length)
            {
                _modules = Path.GetFullPath(arguments[++i]);
            }
            else if (arguments[i].StartsWith("--", StringComparison.Ordinal))
            {
                return false;
            }
            else
            {
                _files.Add(arguments[i]);
            }
        }
        return _files.Count > 0;
    }

    private void CheckFile(string file)
    {
        byte[] bytes;
        try
        {
            bytes = File.ReadAllBytes(file);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            _found.Add((file, 1, 1, e.Message));
            return;
        }
        if (_ascii)
        {
            CheckAscii(file, bytes);
        }
        var tree = Parser.ParseInput(File.ReadAllText(file), file, out _, out var errors);
        // The gate inside the parser reports only if the parser itself found no error.
        var all = errors.Concat(errors.Length > 0 || !ParserHook.IsInstalled ? Gate.Check(tree) : [])
                      .DistinctBy(e => (e.Extent.StartOffset, e.Message));
        foreach (var error in all)
        {
            Add(file, error.Extent, error.Message);
        }
        if (_modules != null)
        {
            CheckCommands(file, tree);
        }
    }

    private void CheckAscii(string file, byte[] bytes)
    {
        var (line, column) = (1, 1);
        for (var i = 0; i < bytes.Length; i++)
        {
            if (bytes[i] > 0x7F && (i == 0 || bytes[i - 1] <= 0x7F))
            {
                _found.Add((file, line, column, $"not ASCII: byte 0x{bytes[i]:X2}"));
            }
            (line, column) = bytes[i] == '\n' ? (line + 1, 1) : (line, column + 1);
        }
    }

    private void Add(string file, IScriptExtent extent, string message)
        => _found.Add((file, extent.StartLineNumber, extent.StartColumnNumber, message.ReplaceLineEndings(" ")));

    private void CheckCommands(string file, ScriptBlockAst tree)
    {
        OpenSession();
        var functions = tree.FindAll(a => a is FunctionDefinitionAst, true)
                            .Cast<FunctionDefinitionAst>()
                            .GroupBy(f => Bare(f.Name), StringComparer.OrdinalIgnoreCase)
                            .ToDictionary(g => g.Key, g => g.First(), StringComparer.OrdinalIgnoreCase);
        foreach (var command in tree.FindAll(a => a is CommandAst, true).Cast<CommandAst>())
        {
            if (command.GetCommandName() is not { } name)
            {
                continue;
            }
            if (command.CommandElements.Any(e => e is VariableExpressionAst { Splatted: true }))
            {
                Add(file, command.Extent, $"note: splatted: the parameters of {name} cannot be checked");
            }
            var info = functions.ContainsKey(Bare(name)) ? null : Find(name);
            if (functions.TryGetValue(Bare(name), out var function))
            {
                CheckParameters(file, command, name, FunctionParameters(function), HasCommonParameters(function),
                    hasSimpleArguments: !HasCommonParameters(function));
            }
            else if (WindowsPrograms.Contains(Path.GetFileNameWithoutExtension(name.Replace('\\', '/'))))
            {
            }
            else if (info is null or ApplicationInfo)
            {
                Add(file, command.CommandElements[0].Extent, $"unknown command {name}");
            }
            else if (Metadata(info) is { } parameters)
            {
                CheckParameters(file, command, name, parameters, hasCommon: false, hasSimpleArguments: false);
            }
        }
    }

    private static string Bare(string name) => name.Contains(':') ? name[(name.LastIndexOf(':') + 1)..] : name;

    private void OpenSession()
    {
        if (_runspace != null)
        {
            return;
        }
        Environment.SetEnvironmentVariable(
            "POSH_MODULES", _modules + ":" + Environment.GetEnvironmentVariable("POSH_MODULES"));
        _runspace = RunspaceFactory.CreateRunspace(SessionContents.Create());
        _runspace.Open();
        Runspace.DefaultRunspace = _runspace;
        SessionContents.Finish(_runspace);
    }

    private CommandInfo Find(string name)
    {
        try
        {
            using var shell = PowerShell.Create(_runspace);
            var found = shell.AddCommand("Get-Command")
                            .AddParameter("Name", name)
                            .AddParameter("ErrorAction", "SilentlyContinue")
                            .Invoke<CommandInfo>()
                            .FirstOrDefault();
            return found is AliasInfo alias ? alias.ResolvedCommand : found;
        }
        catch (RuntimeException)
        {
            return null;
        }
    }

    private static List<(string Name, IEnumerable<string> Aliases, bool IsSwitch)> Metadata(CommandInfo info)
    {
        try
        {
            return info is ApplicationInfo or ExternalScriptInfo
                ? null
                : info.Parameters?.Values.Select(p => (p.Name, (IEnumerable<string>)p.Aliases, p.SwitchParameter))
                      .ToList();
        }
        catch (Exception e) when (e is RuntimeException or PSNotSupportedException)
        {
            return null;
        }
    }

    private static bool HasCommonParameters(FunctionDefinitionAst function)
        => function.Body.ParamBlock is { } block && (block.Attributes.Any(a => a.TypeName.Name.Equals("CmdletBinding", StringComparison.OrdinalIgnoreCase))
            || block.Parameters.Any(p => p.Attributes.Any(a => a is AttributeAst && a.TypeName.Name.Equals("Parameter", StringComparison.OrdinalIgnoreCase))));

    private static List<(string, IEnumerable<string>, bool)> FunctionParameters(FunctionDefinitionAst function)
        => (function.Body.ParamBlock?.Parameters ?? function.Parameters ?? Enumerable.Empty<ParameterAst>()).Select(p => (
            p.Name.VariablePath.UserPath,
            p.Attributes.OfType<AttributeAst>().Where(a => a.TypeName.Name.Equals("Alias", StringComparison.OrdinalIgnoreCase)).SelectMany(a => a.PositionalArguments.OfType<StringConstantExpressionAst>().Select(s => s.Value)),
            p.StaticType == typeof(SwitchParameter))).ToList();

    private void CheckParameters(string file, CommandAst command, string name,
        List<(string Name, IEnumerable<string> Aliases, bool IsSwitch)> known, bool hasCommon, bool hasSimpleArguments)
    {
        var parameters = new List<(string Name, IEnumerable<string> Aliases, bool IsSwitch)>(known);
        if (hasCommon)
        {
            parameters.AddRange(Cmdlet.CommonParameters.Concat(Cmdlet.OptionalCommonParameters)
                                    .Select(p => (p, Enumerable.Empty<string>(), false)));
            parameters.AddRange(new[] { ("Verbose", "vb"), ("Debug", "db"), ("ErrorAction", "ea"), ("WarningAction", "wa"), ("ErrorVariable", "ev"), ("WarningVariable", "wv"), ("OutVariable", "ov"), ("OutBuffer", "ob"), ("PipelineVariable", "pv"), ("InformationAction", "infa"), ("InformationVariable", "iv"), ("WhatIf", "wi"), ("Confirm", "cf") }
                .Select(a => (a.Item1, (IEnumerable<string>)[a.Item2], false)));
        }
        foreach (var given in command.CommandElements.OfType<CommandParameterAst>())
        {
            bool Exact(string n) => n.Equals(given.ParameterName, StringComparison.OrdinalIgnoreCase);
            if (Exact("ProgressAction") || Exact("proga"))
            {
                Add(file, given.Extent, $"unknown parameter -{given.ParameterName} of {name} (newer than 5.1)");
                continue;
            }
            if (parameters.Any(p => Exact(p.Name) || p.Aliases.Any(Exact)))
            {
                continue;
            }
            bool Starts(string n) => n.StartsWith(given.ParameterName, StringComparison.OrdinalIgnoreCase);
            var matches = parameters.Where(p => p.Name != "ProgressAction" && (Starts(p.Name) || p.Aliases.Any(Starts)))
                              .Select(p => p.Name)
                              .Distinct(StringComparer.OrdinalIgnoreCase)
                              .ToList();
            if (matches.Count == 0 && !hasSimpleArguments)
            {
                Add(file, given.Extent, $"unknown parameter -{given.ParameterName} of {name}");
            }
            else if (matches.Count > 1)
            {
                Add(file, given.Extent, $"ambiguous parameter -{given.ParameterName} of {name}: {string.Join(", ", matches.Select(m => "-" + m))}");
            }
        }
    }
}
