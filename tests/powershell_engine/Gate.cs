using System.Management.Automation.Language;
using System.Text.RegularExpressions;

namespace Posh;

/// <summary>Finds what the engine's parser accepts but Windows PowerShell 5.1 does not know.</summary>
internal static partial class Gate
{
    private static readonly string[] NewerTypes = ["semver", "uint", "ulong", "ushort", "short"];

    private static readonly string[] NewerAttributes = [
        "ArgumentCompletions", "Experimental", "ValidateNotNullOrWhiteSpace", "NoRunspaceAffinity",
        "PSDefaultValue.Help"
    ];

    public static List<ParseError> Check(Ast tree)
    {
        var errors = new List<ParseError>();
        foreach (var node in tree.FindAll(_ => true, searchNestedScriptBlocks: true))
        {
            if (Problem(node) is { } problem)
            {
                errors.Add(new ParseError(problem.Extent ?? node.Extent, problem.Id, problem.Message));
            }
        }
        return errors;
    }

    private static (string Id, string Message, IScriptExtent Extent)? Problem(Ast node) => node switch
    {
        TernaryExpressionAst => Unexpected("?"),
        BinaryExpressionAst { Operator: TokenKind.QuestionQuestion } binary => Unexpected("??", binary.ErrorPosition),
        BinaryExpressionAst { Operator: TokenKind.Ireplace or TokenKind.Creplace, Right: ArrayLiteralAst { Elements: [_, ScriptBlockExpressionAst block] } }
            => ("ScriptBlockSubstitute", "A script block as the substitute of -replace is not supported in this version: it would be used as text.", block.Extent),
        AssignmentStatementAst { Operator: TokenKind.QuestionQuestionEquals } assignment => Unexpected("??=", assignment.ErrorPosition),
        InvokeMemberExpressionAst { GenericTypeArguments.Count: > 0 } => Unexpected("["),
        MemberExpressionAst { NullConditional: true } => Unexpected("?."),
        IndexExpressionAst { NullConditional: true } => Unexpected("?["),
        PipelineChainAst chain => ("InvalidEndOfLine", $"The token '{(chain.Operator == TokenKind.AndAnd ? "&&" : "||")}' is not a valid statement separator in this version.", chain.RhsPipeline.Extent),
        PipelineAst { Background: true } => ("AmpersandNotAllowed", "The ampersand (&) character is not allowed. The & operator is reserved for future use; wrap an ampersand in double quotation marks (\"&\") to pass it as part of a string.", null),
        NamedBlockAst { BlockKind: TokenKind.Clean } => ("UnexpectedToken", "Unexpected token 'clean' in expression or statement.", null),
        TypeConstraintAst { TypeName: var type } when IsNewer(type) => NewerType(type),
        TypeExpressionAst { TypeName: var type } when IsNewer(type) => NewerType(type),
        AttributeAst { TypeName: var type } when NewerAttributes.Contains(type.Name, StringComparer.OrdinalIgnoreCase) => ("CustomAttributeTypeNotFound", $"Cannot find the type for custom attribute '{type.Name}'. Make sure that the assembly that contains this type is loaded.", null),
        StringConstantExpressionAst { StringConstantType: StringConstantType.DoubleQuoted or StringConstantType.DoubleQuotedHereString or StringConstantType.BareWord } text => Escape(text.Extent.Text, text.StringConstantType == StringConstantType.BareWord),
        ExpandableStringExpressionAst text => Escape(text.Extent.Text, text.StringConstantType == StringConstantType.BareWord),
        ConstantExpressionAst number and not StringConstantExpressionAst => Number(number),
        CommandAst command => NewerParameter(command),
        _ => null,
    };

    private static (string, string, IScriptExtent)? Unexpected(string token, IScriptExtent extent = null)
        => ("UnexpectedToken", $"Unexpected token '{token}' in expression or statement.", extent);

    private static bool IsNewer(ITypeName type) => NewerTypes.Contains(type.FullName, StringComparer.OrdinalIgnoreCase);

    private static (string, string, IScriptExtent)? NewerType(ITypeName type) => (
        "TypeNotFound", $"Unable to find type [{type.FullName}].", type.Extent);

    private static (string, string, IScriptExtent)? Escape(string text, bool bare)
    {
        for (var i = 0; i + 1 < text.Length; i++)
        {
            if (text[i] != '`')
            {
                continue;
            }
            i++;
            if (text[i] == 'e' && !bare)
            {
                return ("EscapeNotSupported",
                    "The escape sequence '`e' is not supported in this version: it would mean the letter 'e'.", null);
            }
            if (text[i] == 'u' && i + 1 < text.Length && text[i + 1] == '{')
            {
                return ("EscapeNotSupported",
                    "The escape sequence '`u{' is not supported in this version: it would mean the letter 'u'.", null);
            }
        }
        return null;
    }

    private static (string, string, IScriptExtent)? Number(ConstantExpressionAst number)
        => !StartsLikeNumber(number.Extent.Text) || OldNumber.IsMatch(number.Extent.Text) ? null : ("BadNumericConstant", $"The numeric constant {number.Extent.Text} is not valid.", null);

    // The value of an attribute argument such as "Mandatory" is a constant, too, with its name as text.
    private static bool StartsLikeNumber(string text) => text.Length > 0
        && (char.IsAsciiDigit(text[0]) || text[0] is '.' or '+' or '-');

    private static readonly Regex OldNumber =
        new("^[+-]?(0x[0-9a-f]+l?|([0-9]+\\.?[0-9]*|\\.[0-9]+)(e[+-]?[0-9]+)?[dl]?)(kb|mb|gb|tb|pb)?$",
            RegexOptions.IgnoreCase);

    private static (string, string, IScriptExtent)? NewerParameter(CommandAst command)
    {
        if (command.GetCommandName() is not { } name)
        {
            return null;
        }
        name = name[(name.LastIndexOf('\\') + 1)..];
        name = Aliases.All.FirstOrDefault(a => a.Name.Equals(name, StringComparison.OrdinalIgnoreCase)).Command ?? name;
        if (!NewerParameters.OfEngineCommands.TryGetValue(name, out var newer))
        {
            return null;
        }
        foreach (var parameter in command.CommandElements.OfType<CommandParameterAst>())
        {
            if (newer.Any(n => n.Equals(parameter.ParameterName, StringComparison.OrdinalIgnoreCase)))
            {
                return ("NamedParameterNotFound",
                    $"A parameter cannot be found that matches parameter name '{parameter.ParameterName}' of {name}.",
                    parameter.Extent);
            }
        }
        return null;
    }
}

/// <summary>The parameters of the engine's own commands that 5.1 does not have.</summary>
internal static class NewerParameters
{
    public static readonly Dictionary<string, string[]> OfEngineCommands = new(StringComparer.OrdinalIgnoreCase)
    {
        ["ForEach-Object"] = ["Parallel", "ThrottleLimit", "TimeoutSeconds", "AsJob", "UseNewRunspace"],
        ["Where-Object"] = ["Not"],
        ["Get-Command"] = ["UseFuzzyMatching", "FuzzyMinimumDistance", "UseAbbreviationExpansion"],
        ["Import-Module"] = ["UseWindowsPowerShell", "UseWinPS", "SkipEditionCheck"],
        ["Get-Module"] = ["SkipEditionCheck", "PSEdition"],
        ["Test-ModuleManifest"] = [],
        ["Start-Job"] = ["WorkingDirectory"],
        ["Invoke-Command"] = ["HostName", "UserName", "KeyFilePath", "SSHTransport", "SSHConnection", "Subsystem", "ConnectingTimeout", "Options", "RemoteDebug"],
        ["New-PSSession"] = ["HostName", "UserName", "KeyFilePath", "SSHTransport", "SSHConnection", "Subsystem", "ConnectingTimeout", "Options", "UseWindowsPowerShell"],
        ["Enter-PSSession"] = ["HostName", "UserName", "KeyFilePath", "SSHTransport", "Subsystem", "ConnectingTimeout", "Options"],
        ["Get-Help"] = [],
        ["Update-Help"] = ["Scope"],
        ["Save-Help"] = ["Scope"],
        ["Enter-PSHostProcess"] = ["CustomPipeName"],
        ["Out-Default"] = ["Transcript"],
    };
}

/// <summary>
/// Puts the gate into the engine's parser itself, so that every script is checked, whoever parses it: the command line,
/// dot-sourced files, modules, Invoke-Expression and [ScriptBlock]::Create.
/// </summary>
internal static unsafe class ParserHook
{
    public static bool IsInstalled { get; private set; }

    public static void Install()
    {
        if (!NoiseSwitches.IsOn("POSH_NO_GATE"))
        {
            delegate*<Parser, string, string, List<Token>, bool, ParseMode, ScriptBlockAst> replacement = &Parse;
            IsInstalled = Detour.Replace(typeof(Parser), "ParseTask", (nint)replacement);
        }
    }

    // Does what the replaced method does, and asks the gate when the parser itself found nothing wrong.
    private static ScriptBlockAst Parse(
        Parser parser, string fileName, string input, List<Token> tokens, bool isRetry, ParseMode mode)
    {
        parser._parseMode = mode;
        parser._fileName = fileName;
        parser._tokenizer.Initialize(fileName, input, tokens);
        parser._savingTokens = tokens != null;
        parser.ErrorList.Clear();
        try
        {
            var tree = parser.ScriptBlockRule(null, isFilter: false);
            tree.ScriptRequirements = parser._tokenizer.GetScriptRequirements();
            if (mode == ParseMode.Default)
            {
                tree.PerformPostParseChecks(parser);
                if (parser.ErrorList.Count == 0)
                {
                    parser.ErrorList.AddRange(Gate.Check(tree));
                }
            }
            return tree;
        }
        catch (InsufficientExecutionStackException) when (!isRetry)
        {
            // The text is deeply nested: parse it again on a larger stack.
            ScriptBlockAst tree = null;
            var thread = new Thread(() => tree = Parse(parser, fileName, input, tokens, isRetry: true, mode), 64 << 20);
            thread.Start();
            thread.Join();
            return tree;
        }
    }
}
