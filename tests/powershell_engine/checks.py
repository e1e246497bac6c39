"""Plain checks of posh: each one runs the program and compares what it prints and how it ends.

usage: checks.py [FOLDER]      (default: where build.sh puts it)
"""

import base64
import os
import shutil
import signal
import subprocess
import sys
import tempfile
import time
from pathlib import Path

BUILT = Path(__file__).parents[2] / "build/dependencies/powershell_engine"
work = tempfile.mkdtemp(prefix="posh-checks-")
shutil.copytree(sys.argv[1] if len(sys.argv) > 1 else BUILT, work + "/moved")  # it needs nothing beside it
POSH = work + "/moved/posh"
passed = 0
failed: list[str] = []
# A shell starts its background jobs with SIGINT ignored, and the engine would inherit that.
signal.signal(signal.SIGINT, signal.default_int_handler)


def put(name: str, content: str | bytes) -> None:
    Path(work, name).write_bytes(content if isinstance(content, bytes) else content.encode())


def run(*args: str, stdin: bytes | None = None, timeout: float = 60, **env: str) -> tuple[int, str, str]:
    environment = {"PATH": "/usr/bin:/bin", **env}
    done = subprocess.run([POSH, *args], input=stdin, capture_output=True, env=environment, timeout=timeout, cwd=work)
    return done.returncode, done.stdout.decode("utf-8", "replace"), done.stderr.decode("utf-8", "replace")


def script(text: str, **env: str) -> tuple[int, str, str]:
    return run("-NoProfile", "-Command", text, stdin=None, timeout=60, **env)


class Resident:
    """One that goes on running, and is written to and read from by the line."""

    def __init__(self, *args: str, **env: str) -> None:
        self.process = subprocess.Popen(
            [POSH, *args], stdin=subprocess.PIPE, stdout=subprocess.PIPE, env={"PATH": "/usr/bin:/bin", **env}
        )

    def read(self) -> str:
        assert self.process.stdout
        return self.process.stdout.readline().decode()

    def ask(self, line: bytes) -> str:
        assert self.process.stdin
        self.process.stdin.write(line)
        self.process.stdin.flush()
        return self.read()

    def end(self, by: int | None = None) -> int:
        assert self.process.stdin
        self.process.stdin.close() if by is None else self.process.send_signal(by)
        return self.process.wait(10)


def check(name: str, condition: bool, seen: object = "") -> None:
    global passed
    if condition:
        passed += 1
    else:
        failed.append(name)
        print(f"FAILED {name}: {str(seen)[:700]}")


def prints(name: str, text: str, expected: str, **env: str) -> None:
    code, out, err = script(text, **env)
    seen = "\n".join(line.rstrip() for line in out.replace("\r\n", "\n").strip("\n").split("\n"))
    check(name, seen == expected, (seen, err))


def fails(name: str, text: str, *parts: str, code: int = 1, **env: str) -> None:
    status, out, err = script(text, **env)
    check(name, status == code and all(p in err for p in parts), (status, out, err))


def encoded(text: str) -> str:
    return base64.b64encode(text.encode("utf-16-le")).decode()


# 1. The command line
check("plain -Command", run("-Command", '"a"')[:2] == (0, "a\n"))
check("a command without a switch", run("1+1")[1] == "2\n")
check("arguments are joined", run("-NoLogo", "-NoProfile", "-NonInteractive", "-c", "1", "+", "2")[1] == "3\n")
check(
    "-ExecutionPolicy and abbreviations",
    run("-nop", "-noni", "-ex", "Bypass", "-c", "1")[:2] == (0, "1\n") and run("-EP", "bypass", "-c", "1")[0] == 0,
)
check("an unknown execution policy is refused", run("-ex", "Nonsense", "-c", "1")[0] == 0xFD)
for switch in ["-EncodedCommand", "-e", "-ec", "-enc", "-ENCOD"]:
    check("encoded command " + switch, run(switch, encoded('"caf\u00e9"'))[:2] == (0, "caf\u00e9\n"))
check("a bad encoded command is refused", run("-enc", "%%%")[0] == 0xFD and "Base64" in run("-enc", "%%%")[2])
check(
    "switches after an encoded command",
    run("-enc", encoded("1"), "-NoProfile", "-OutputFormat", "Text")[:2] == (0, "1\n"),
)
check("-WindowStyle and -Version", run("-WindowStyle", "Hidden", "-Version", "5.1", "-c", "1")[:2] == (0, "1\n"))
check("a bad format is refused", run("-OutputFormat", "html", "-c", "1")[0] == 0xFD)
check("an unknown switch starts the command", run("-nonsense")[0] == 1)
check("a command that is missing", run("-Command")[0] == 0xFD)
put("args.ps1", 'param($A, $B) "$A-$B"; exit 5')
check("-File with positions", run("-File", work + "/args.ps1", "x", "y")[:2] == (5, "x-y\n"))
check("-File with names", run("-File", work + "/args.ps1", "-B", "2", "-A:1")[:2] == (5, "1-2\n"))
check("-File that is missing", run("-File", work + "/none.ps1")[0] == 0xFD)
check("-File that is no script", run("-File", POSH)[0] == 0xFD)
check("exit code of exit", script("exit 7")[0] == 7)
check("exit code of throw", script('throw "hm"')[0] == 1 and "hm" in script('throw "hm"')[2])
check("exit code of a failed last statement", script("Get-Item /nope")[0] == 1)
check("exit code when only an earlier statement failed", script('Get-Item /nope; "x"')[0] == 0)
check("exit in a function called from -Command", script("function f { exit 3 }; f")[0] == 3)
check(
    "-Command - reads statements",
    run("-Command", "-", stdin=b'1+1\nif ($true) {\n"block"\n}\n\n"last"\nexit 4\n')[:2] == (4, "2\nblock\nlast\n"),
)
fails(
    "errors have the 5.1 layout",
    "Get-Item /nope",
    "Get-Item : Cannot find path '/nope' because it does not exist.",
    "At line:1 char:1",
    "    + CategoryInfo          : ObjectNotFound: (/nope:String) [Get-Item], ItemNotFoundException",
    "    + FullyQualifiedErrorId : PathNotFound,Microsoft.PowerShell.Commands.GetItemCommand",
)

# 2. Standard input
for name, arguments in {"-Command": ["-Command", "TEXT"], "-EncodedCommand": ["-enc", "TEXT"]}.items():
    text = 'foreach ($l in $input) { try { if ($l -eq "bad") { throw "x" }; "answer $l" } catch { "caught" } }'
    arguments = [encoded(text) if a == "TEXT" and name != "-Command" else text if a == "TEXT" else a for a in arguments]
    resident = Resident(*arguments)
    answers = [resident.ask(line) for line in [b"one\n", b"bad\n", b"two\r\n", b"\xff\xfe\n"]]
    check(
        "streams lines with " + name,
        answers[:3] == ["answer one\n", "caught\n", "answer two\n"]
        and answers[3].startswith("answer ")
        and resident.end() == 0,
        answers,
    )
code, out = run(
    "-c",
    '$o = [Console]::OpenStandardOutput(); $b = [Text.Encoding]::ASCII.GetBytes("raw"); $o.Write($b, 0, 3); $o.Flush()',
)[:2]
check("OpenStandardOutput", (code, out) == (0, "raw"), out)
check("[Console]::In", run("-c", "[Console]::In.ReadLine() + '!'", stdin=b"line\n")[1] == "line!\n")
check("a script that does not read its input ends", run("-c", "'x'", stdin=b"a\n" * 10)[1] == "x\n")
check(
    "a script that reads one line ends", run("-c", "foreach ($l in $input) { $l; break }", stdin=b"a\nb\n")[1] == "a\n"
)
for what, text, by in (
    ("SIGTERM ends it", "'up'; Start-Sleep 60", signal.SIGTERM),
    ("SIGINT ends one that waits for input", "'up'; foreach ($l in $input) { $l }", signal.SIGINT),
):
    busy = Resident("-c", text)
    busy.read()
    check(what, busy.end(by) != 0)
out = run("-OutputFormat", "XML", "-c", "'out'; 1")[1]
check(
    "-OutputFormat XML", out.startswith("#< CLIXML") and '<S S="Output">out</S>' in out and out.endswith("</Objs>"), out
)
code, out, err = script("Get-Item /nope; Write-Warning w; 'out'", POSH_CLIXML="1")
check(
    "POSH_CLIXML",
    out == "out\n" and err.startswith("#< CLIXML") and 'S="Error"' in err and 'S="warning">w<' in err,
    (out, err),
)
check(
    "POSH_CLIXML=auto",
    run("-c", "Get-Item /nope", POSH_CLIXML="auto")[2].startswith("Get-Item")
    and run("-enc", encoded("Get-Item /nope"), POSH_CLIXML="auto")[2].startswith("#< CLIXML"),
)
out = run("-c", "'out'", POSH_NOISE="1")[1]
check("POSH_NOISE", out.startswith("\ufeffWindows PowerShell\n") and "WARNING: " in out and out.endswith("out\n"), out)
check("POSH_CRLF", run("-c", "'a'; 'b'", POSH_CRLF="1")[1] == "a\r\nb\r\n")
start = time.time()
script("1")
plain = time.time() - start
start = time.time()
script("1", POSH_LATENCY_MS="700")
late = time.time() - start
check("POSH_LATENCY_MS", late - plain > 0.5, (plain, late))

# 3. The surroundings
prints(
    "PSVersionTable",
    '$t = $PSVersionTable; "$($t.PSVersion) $($t.PSEdition) $($t.CLRVersion) '
    '$($t.BuildVersion) $($t.PSCompatibleVersions[-1])"',
    "5.1.22621.4391 Desktop 4.0.30319.42000 10.0.22621.4391 5.1.22621.4391",
)
prints(
    "no variables of 6/7",
    "@('IsLinux', 'IsWindows', 'IsMacOS', 'IsCoreCLR', 'EnabledExperimentalFeatures', 'PSStyle' | "
    'Where-Object { Test-Path "Variable:$_" }).Count; $null -eq $IsLinux',
    "0\nTrue",
)
prints(
    "host",
    "$Host.Name; $Host.Version.ToString(); $PSEdition; $PSHOME",
    "ConsoleHost\n5.1.22621.4391\nDesktop\nC:\\Windows\\System32\\WindowsPowerShell\\v1.0",
)
prints(
    "environment",
    '"$env:COMPUTERNAME|$env:ProgramData|$env:SystemRoot|$env:USERNAME|$env:PROCESSOR_ARCHITECTURE|$([bool]$env:TEMP)"',
    "POSH-PC|C:\\ProgramData|C:\\Windows|posh|AMD64|True",
)
prints("environment that is set stays", "$env:COMPUTERNAME", "OTHER", COMPUTERNAME="OTHER")
put("requires.ps1", "#requires -Version 7.0\n'x'")
check("#requires 7 is refused", run("-File", work + "/requires.ps1")[0] == 1)
put("requires5.ps1", "#requires -Version 5.1\n'x'")
check(
    "#requires 5.1 is accepted",
    run("-File", work + "/requires5.ps1")[:2] == (0, "x\n"),
    run("-File", work + "/requires5.ps1"),
)

# 4. The gate
newer = [
    "$true ? 1 : 2",
    "1 ?? 2",
    "$a ??= 1",
    "${a}?.b",
    "${a}?[0]",
    "1 && 2",
    "1 || 2",
    "Get-Date &",
    "function f { clean { 1 } }",
    "1 | ForEach-Object -Parallel { 1 }",
    "1u",
    "5uy",
    "3n",
    "0b11",
    '"`e[0m"',
    '"`u{41}"',
    "[semver]'1.0'",
    "$x.Foo[int](1)",
    "'a' -replace 'a', { 'b' }",
    "1 | Where-Object -Not a",
]
for text in newer:
    code, out, err = script(text)
    check("refuses " + text, code == 1 and out == "" and "At line:1" in err, (code, out, err))
fails("refuses it in Invoke-Expression", "Invoke-Expression '1 ?? 2'; exit 1", "Unexpected token '??'")
fails("refuses it in [ScriptBlock]::Create", "[ScriptBlock]::Create('1 ?? 2')", "Unexpected token '??'")
put("newer.psm1", "$null ?? 1\n")
fails("refuses it in a module", f"Import-Module {work}/newer.psm1 -ErrorAction Stop", "Unexpected token '??'")
prints(
    "accepts what 5.1 accepts",
    "function f { [CmdletBinding(SupportsShouldProcess)] "
    "param([Parameter(Mandatory)][string]$Name) $Name }; f a; 1kb; 0x1F; 2L; 1.5d; 1e3; .5; "
    '"`t`"`$`0".Length',
    "a\n1024\n31\n2\n1.5\n1000\n0.5\n4",
)
prints(
    "parameters of 6/7 do not exist",
    "foreach ($p in "
    "'ConvertFrom-Json:AsHashtable','ConvertFrom-Json:Depth','ConvertTo-Json:AsArray','Conver"
    "tTo-Json:EnumsAsStrings','Join-Path:AdditionalChildPath','Get-Content:AsByteStream','Spl"
    "it-Path:LeafBase','Get-Date:AsUTC','Select-Object:SkipIndex','Sort-Object:Top','Remove-I"
    "tem:FollowSymlink') { $c, $n = $p -split ':'; if ((Get-Command "
    "$c).Parameters.ContainsKey($n)) { $p } }",
    "",
)
Path(work + "/modules/Hyper-V").mkdir(parents=True)
put(
    "modules/Hyper-V/Hyper-V.psd1",
    "@{ RootModule='Hyper-V.psm1'; ModuleVersion='2.0.0.0'; PowerShellVersion='5.1'; "
    "CompatiblePSEditions=@('Desktop'); FunctionsToExport=@('Get-VM','Start-VM') }",
)
put(
    "modules/Hyper-V/Hyper-V.psm1",
    "function Get-VM { [CmdletBinding()] param([Parameter(Position=0)][string[]]$Name, "
    "[string]$ComputerName, [string]$CimSession) [pscustomobject]@{Name='vm1';State=2} "
    "}\nfunction Start-VM { [CmdletBinding(SupportsShouldProcess)] param([string[]]$Name) "
    "$Name }\n",
)
put(
    "lint.ps1",
    "# caf\u00e9\nGet-VM -Name a -C b\nGet-VM -Nonsense\nUnknown-Thing\n$h = @{}\nGet-VM "
    "@h\n1 ?? 2\nGet-ChildItem -Re\nStart-VM x -WhatIf\nfunction Own { param($Alpha) }\nOwn "
    "-Alpha 1\n",
)
code, out, err = run("--lint", "--ascii", "--modules", work + "/modules", work + "/lint.ps1")
for part in [
    "lint.ps1:1:6: not ASCII: byte 0xC3",
    "lint.ps1:2:16: ambiguous parameter -C of Get-VM",
    "lint.ps1:3:8: unknown parameter -Nonsense of Get-VM",
    "lint.ps1:4:1: unknown command Unknown-Thing",
    "note: splatted",
    "lint.ps1:7:3: Unexpected token '??'",
    "lint.ps1:8:15: ambiguous parameter -Re of Get-ChildItem",
]:
    check("lint finds " + part, part in out and code == 1, out)
check("lint says nothing of good lines", not any(f"lint.ps1:{n}:" in out for n in (5, 9, 10, 11)), out)
put("good.ps1", "Get-ChildItem -Path . | Select-Object -First 1\n")
check("lint accepts a good file", run("--lint", "--ascii", work + "/good.ps1")[:2] == (0, ""))

# 5. The drives
Path(work + "/drives/C/tbx").mkdir(parents=True)
Path(work + "/drives/D").mkdir(parents=True)
put("drives/C/tbx/File.txt", "hi\n")
drives = {"POSH_DRIVES": work + "/drives"}
prints(
    "Test-Path",
    r"Test-Path C:\tbx\File.txt; Test-Path C:\tbx -PathType Container; Test-Path C:\nope; "
    r"Test-Path Q:\x; Test-Path C:\*",
    "True\nTrue\nFalse\nFalse\nTrue",
    **drives,
)
prints(
    "names in any case",
    r"Test-Path c:\TBX\fILE.TXT; Get-Content C:\Tbx\file.txt; (Get-Item C:\TBX\FILE.TXT).FullName",
    "True\nhi\nC:\\tbx\\File.txt",
    **drives,
)
prints(
    "Join-Path and Split-Path",
    r"Join-Path C:\tbx x.vhdx; Join-Path C:\ a; Join-Path 'C:\a\' '\b'; Split-Path "
    r"C:\tbx\x.vhdx; Split-Path C:\tbx\x.vhdx -Leaf; Split-Path C:\tbx; Split-Path C:\a\b "
    r"-Qualifier; Split-Path C:\a\b -NoQualifier; Split-Path C:\a -IsAbsolute; Split-Path a\b",
    "C:\\tbx\\x.vhdx\nC:\\a\nC:\\a\\b\nC:\\tbx\nx.vhdx\nC:\\\nC:\n\\a\\b\nTrue\na",
    **drives,
)
prints(
    "New-Item",
    r"(New-Item -ItemType Directory C:\a\b -Force).FullName; (New-Item C:\a\b\f.txt -Value "
    r"hello).FullName; Get-Content C:\a\b\f.txt; (New-Item -Path C:\a -Name n -ItemType "
    r"Directory).Name",
    "C:\\a\\b\nC:\\a\\b\\f.txt\nhello\nn",
    **drives,
)
prints(
    "listing",
    r"Get-ChildItem C:\a -Recurse | ForEach-Object FullName; Get-ChildItem C:\a\b\*.txt "
    r"-Name; (Get-ChildItem C:\a -Directory).Count; '' + (Get-ChildItem C:\a\b); '' + "
    r"(Get-Item C:\a\b)",
    "C:\\a\\b\nC:\\a\\n\nC:\\a\\b\\f.txt\nf.txt\n2\nf.txt\nC:\\a\\b",
    **drives,
)
prints(
    "copy, move, remove",
    r"Copy-Item C:\a\b\f.txt D:\g.txt; Move-Item D:\g.txt D:\h.txt; "
    r"Get-ChildItem D:\ | ForEach-Object FullName; Get-ChildItem D:\ | Remove-Item; "
    r"@(Get-ChildItem D:\).Count; Remove-Item C:\a -Recurse -Force; Test-Path C:\a",
    "D:\\h.txt\n0\nFalse",
    **drives,
)
prints(
    "-WhatIf",
    r"New-Item D:\x.txt -WhatIf | Out-Null; Test-Path D:\x.txt; Remove-Item C:\tbx\File.txt "
    r"-WhatIf | Out-Null; Test-Path C:\tbx\File.txt",
    'What if: Performing the operation "Create File" on target "Destination: '
    f'{work}/drives/D/x.txt".\nFalse\nWhat if: Performing the operation "Remove File" on target '
    f'"{work}/drives/C/tbx/File.txt".\nTrue',
    **drives,
)
prints(
    "locations",
    r'"$pwd"; Set-Location C:\tbx; "$pwd"; $pwd.Path; Test-Path .\file.txt',
    "C:\\\nC:\\tbx\nC:\\tbx\nTrue",
    **drives,
)
prints(
    ".NET finds the drives",
    r"[IO.File]::ReadAllText('C:\tbx\File.txt').Trim(); [IO.Directory]::Exists('C:\tbx'); "
    r"[IO.File]::WriteAllText('D:\n.txt', 'x'); Test-Path D:\n.txt",
    "hi\nTrue\nTrue",
    **drives,
)
fails(
    "a missing path",
    r"Remove-Item C:\nope",
    "Cannot find path 'C:\\nope' because it does not exist.",
    "PathNotFound,Microsoft.PowerShell.Commands.RemoveItemCommand",
    code=1,
    **drives,
)
prints(
    "encodings",
    r"'x' | Out-File D:\o.txt; ([IO.File]::ReadAllBytes('D:\o.txt') -join ' '); Set-Content "
    r"D:\s.txt 'a' -Encoding UTF8; ([IO.File]::ReadAllBytes('D:\s.txt'))[0..2] -join ' '; "
    r"Set-Content D:\d.txt ([string][char]233) -NoNewline; "
    r"[IO.File]::ReadAllBytes('D:\d.txt') -join ' '; Set-Content D:\s.txt a, b; (Get-Content "
    r"D:\s.txt) -join ','; Get-Content D:\s.txt -TotalCount 1; (Get-Content D:\s.txt "
    r"-Raw).Length; Get-Content D:\s.txt -Tail 1; (Get-Content D:\d.txt -Encoding Byte)",
    "255 254 120 0 13 0 10 0\n239 187 191\n233\na,b\na\n4\nb\n233",
    **drives,
)

# 6. Modules
modules = {"POSH_MODULES": work + "/modules"}
prints(
    "modules load themselves",
    "(Get-VM).Name; (Hyper-V\\Get-VM).State; (Get-Module Hyper-V).Version.ToString()",
    "vm1\n2\n2.0.0.0",
    **modules,
)
prints(
    "Get-Module -ListAvailable",
    "(Get-Module -ListAvailable Hyper-V).Name; @(Get-Module -ListAvailable Nope).Count",
    "Hyper-V\n0",
    **modules,
)
prints(
    "own commands have their modules",
    "Microsoft.PowerShell.Utility\\ConvertTo-Json 1; (Get-Command Test-Path).ModuleName; "
    "(Get-Command ConvertTo-Json).Source; Import-Module Microsoft.PowerShell.Management; "
    "(Get-Module -ListAvailable Microsoft.PowerShell.Utility).Name",
    "1\nMicrosoft.PowerShell.Management\nMicrosoft.PowerShell.Utility\nMicrosoft.PowerShell.Utility",
    **modules,
)
prints(
    "an unknown command",
    "try { Get-Nothing } catch { $_.FullyQualifiedErrorId; $_.CategoryInfo.Category }",
    "CommandNotFoundException\nObjectNotFound",
)

# 7. Commands
prints(
    "JSON: depth",
    "@{a=@{b=@{c=@{d=1}}}} | ConvertTo-Json -Compress; @{a=@{b=1}} | ConvertTo-Json "
    "-Compress -Depth 1; "
    "[pscustomobject]@{a=[pscustomobject]@{b=[pscustomobject]@{c=[pscustomobject]@{d=1}}}} | "
    "ConvertTo-Json -Compress",
    '{"a":{"b":{"c":"System.Collections.Hashtable"}}}\n{"a":{"b":1}}\n{"a":{"b":{"c":"@{d=1}"}}}',
)
prints(
    "JSON: escapes",
    'ConvertTo-Json -Compress "<a> & \'b\' `"c`" \\ `n`t é$([char]0x2028)$([char]1)"',
    '"\\u003ca\\u003e \\u0026 \\u0027b\\u0027 \\"c\\" \\\\ \\n\\t é\\u2028\\u0001"',
)
prints(
    "JSON: scalars",
    "ConvertTo-Json -Compress @([DayOfWeek]::Friday, "
    "[datetime]::new(2020,1,1,0,0,0,[DateTimeKind]::Utc), [guid]::Empty, $null, $true, 1.5, "
    "1.5d, [char]'x', 12345678901, [uri]'http://a/b c')",
    '[5,"\\/Date(1577836800000)\\/","00000000-0000-0000-0000-000000000000",null,true,1.5,1.5,"x",12345678901,"http://a/b%20c"]',
)
prints(
    "JSON: version and time span",
    "ConvertTo-Json -Compress ([version]'1.2.3'); (ConvertTo-Json -Compress "
    "([timespan]::FromSeconds(1))).Substring(0, 75)",
    '{"Major":1,"Minor":2,"Build":3,"Revision":-1,"MajorRevision":-1,"MinorRevision":-1}\n{"Ticks":10000000,"Days":0,"Hours":0,"Milliseconds":0,"Minutes":0,"Seconds"',
)
prints(
    "JSON: arrays",
    "ConvertTo-Json -InputObject @() -Compress; ,1 | ConvertTo-Json; 1,2 | ConvertTo-Json "
    "-Compress; ConvertTo-Json -InputObject @(1) -Compress; $null | ConvertTo-Json; @{a=@()} "
    "| ConvertTo-Json -Compress; $x = New-Object object[] 2; [pscustomobject]@{x=$x} | "
    "ConvertTo-Json -Compress",
    '[]\n1\n[1,2]\n[1]\n{"a":[]}\n{"x":{"value":[null,null],"Count":2}}',
)
prints(
    "JSON: layout",
    "[ordered]@{a=1;b=@(1,@{c=2});d=@{}} | ConvertTo-Json",
    '{\n    "a":  1,\n    "b":  [\n              1,\n              {\n                  "c": '
    ' 2\n              }\n          ],\n    "d":  {\n\n          }\n}',
)
fails(
    "JSON: keys are strings",
    "@{1=2} | ConvertTo-Json -ErrorAction Stop",
    "NonStringKeyInDictionary,Microsoft.PowerShell.Commands.ConvertToJsonCommand",
)
fails("JSON: the largest depth", "1 | ConvertTo-Json -Depth 101", "ReachedMaximumDepthAllowed")
prints(
    "from JSON: numbers",
    "'[1,12345678901,1.5,1e3,123456789012345678901]' | ConvertFrom-Json | ForEach-Object { "
    "foreach ($n in $_) { $n.GetType().Name } }",
    "Int32\nInt64\nDecimal\nDouble\nDecimal",
)
prints(
    "from JSON: arrays are one object",
    "@('[1,2,3]' | ConvertFrom-Json | ForEach-Object { 'x' }).Count; "
    '(\'{"a":[1,{"b":null}]}\' | ConvertFrom-Json).a[1].b -eq $null',
    "1\nTrue",
)
prints(
    "from JSON: dates and quotes",
    "('\"\\/Date(0)\\/\"' | ConvertFrom-Json).ToString('o'); \"{'a':'it'}\" | "
    "ConvertFrom-Json | ForEach-Object a; '{a:1}' | ConvertFrom-Json | ForEach-Object a",
    "1970-01-01T00:00:00.0000000Z\nit\n1",
)
prints(
    "from JSON: lines",
    "('{', '\"a\": 1', '}' | ConvertFrom-Json).a; @('{\"a\":1}','{\"a\":2}' | ConvertFrom-Json).Count",
    "1\n2",
)
fails(
    "from JSON: nonsense",
    "'nonsense!' | ConvertFrom-Json",
    "ConvertFrom-Json : Invalid JSON primitive: nonsense",
    "System.ArgumentException,Microsoft.PowerShell.Commands.ConvertFromJsonCommand",
)
fails("from JSON: keys that differ by case", '\'{"a":1,"A":2}\' | ConvertFrom-Json', "DuplicateKeysInJsonString")
prints(
    "there and back",
    "$o = [pscustomobject]@{n='x';l=@(1,2);d=@{e=$true}}; ($o | ConvertTo-Json | "
    "ConvertFrom-Json | ConvertTo-Json -Compress)",
    '{"n":"x","l":[1,2],"d":{"e":true}}',
)
prints(
    "Select-Object",
    "1..5 | Select-Object -First 2; 1..5 | Select-Object -Last 1; 1..5 | Select-Object -Skip "
    "4; (@{a=1;b=2}, @{a=3} | ForEach-Object { [pscustomobject]$_ } | Select-Object a, "
    "@{n='c';e={$_.a*2}} | ForEach-Object { \"$($_.a)$($_.c)\" }) -join ','; 'a','b','a' | "
    "Select-Object -Unique; ([pscustomobject]@{x=@(7,8)} | Select-Object -ExpandProperty x) "
    "-join '+'; 1..3 | Select-Object -Index 1",
    "1\n2\n5\n5\n12,36\na\nb\n7+8\n2",
)
prints(
    "Select-Object stops its source",
    "$n = 0; 1..100 | ForEach-Object { $script:n++; $_ } | Select-Object -First 3 | Out-Null; $n",
    "3",
)
prints(
    "Sort-Object",
    "(3,1,2 | Sort-Object) -join ''; (3,1,2 | Sort-Object -Descending) -join ''; "
    "(@{a=2},@{a=1} | ForEach-Object { [pscustomobject]$_ } | Sort-Object a | ForEach-Object "
    "a) -join ''",
    "123\n321\n12",
)
prints(
    "New-Object and Add-Member",
    "(New-Object PSObject -Property @{a=1}).a; (New-Object System.Text.StringBuilder "
    "'abc').ToString(); (New-Object 'System.Collections.Generic.List[string]').Count; $o = "
    "New-Object PSObject; $o | Add-Member b 2; $o | Add-Member -MemberType ScriptMethod m { "
    "'hm' }; $o.b; $o.m(); (New-Object Version 1,2).ToString()",
    "1\nabc\n0\n2\nhm\n1.2",
)
fails("Add-Type with source", "Add-Type -TypeDefinition 'class A {}'", "not in this host")
prints("Add-Type with an assembly", "Add-Type -AssemblyName System.Net.Http; 'ok'", "ok")
prints(
    "streams",
    "Write-Host a b; Write-Host c -NoNewline; Write-Host d; Write-Warning w",
    "a b\ncd\nWARNING: w",
)
prints(
    "dates",
    "Get-Date -Date '2020-01-02' -Format 'yyyy/MM/dd'; (Get-Date "
    "'2020-01-02').AddDays(1).Day; (Get-Date).GetType().Name; Get-Date '2020-01-02' -UFormat "
    "'%Y-%m'; $begin = Get-Date; Start-Sleep -Milliseconds 60; ((Get-Date) - $begin).TotalMilliseconds -ge 50",
    "2020/01/02\n3\nDateTime\n2020-01\nTrue",
)
prints(
    "aliases",
    "(Get-Command select).Definition; (Get-Command gci).Definition; New-Alias hm Get-Date; "
    "(hm).GetType().Name; (1..3 | ? { $_ -gt 2 } | % { $_ } | select -first 1)",
    "Select-Object\nGet-ChildItem\nDateTime\n3",
)
prints("text", "(1 | Out-String).Trim(); Invoke-Expression '1+2'", "1\n3")
prints(
    "Format-Table and Format-List",
    "[pscustomobject]@{Name='x';Count=2} | Format-Table; [pscustomobject]@{Name='x';Count=2} | Format-List",
    "Name Count\n---- -----\nx        2\n\n\nName  : x\nCount : 2",
)
prints(
    "processes",
    "(Get-Process -Id $PID).Id -eq $PID; $p = Start-Process sleep 60 -PassThru; Stop-Process "
    "-Id $p.Id; $p.WaitForExit(5000); (Start-Process true -Wait -PassThru).ExitCode",
    "True\nTrue\n0",
)

prints("native programs", "bash -c 'echo hi; exit 3'; $LASTEXITCODE", "hi\n3")
prints(
    "classes and enums",
    'class A { [int]$X = 1; [string] Hi() { return "hi $($this.X)" } }; [A]::new().Hi(); '
    "enum E { One; Two }; [int][E]::Two",
    "hi 1\n1",
)
put("bom.ps1", b'\xef\xbb\xbf"bom"\nthrow "f"\n')
check("-File with a byte order mark, and throw", run("-File", work + "/bom.ps1")[:2] == (1, "bom\n"))
put("edition.ps1", "#requires -PSEdition Core\n'x'")
check("#requires -PSEdition Core is refused", run("-File", work + "/edition.ps1")[0] == 1)
fails(
    "an unknown command in words of 5.1",
    "Get-Nothing",
    "The term 'Get-Nothing' is not recognized as the name of a cmdlet, function, script file, or operable program.",
)
put("programs.ps1", "ipconfig /all\ngrep x\n")
out = run("--lint", "--modules", work + "/modules", work + "/programs.ps1")[1]
check("lint knows the programs of Windows only", "grep" in out and "ipconfig" not in out, out)

home = work + "/home"
Path(home).mkdir()
run("-c", "Get-VM | Out-Null", stdin=None, timeout=60, HOME=home, **modules)
check("leaves nothing in the home folder", os.listdir(home) == [], os.listdir(home))

# 8. .NET as on Windows
who = (
    "$id = [Security.Principal.WindowsIdentity]::GetCurrent(); $p = New-Object "
    "Security.Principal.WindowsPrincipal($id); $q = "
    "[Security.Principal.WindowsPrincipal]$id; "
)
roles = (
    who + "$q.IsInRole([Security.Principal.WindowsBuiltInRole]'Administrator'); "
    "$p.IsInRole([Security.Principal.WindowsBuiltInRole]::Administrator); "
    "$q.IsInRole([Security.Principal.SecurityIdentifier]'S-1-5-32-578'); "
    "$q.IsInRole([Security.Principal.SecurityIdentifier]::new('S-1-5-32-544')); "
    "$q.IsInRole('Administrators'); $q.IsInRole('BUILTIN\\Hyper-V Administrators'); "
    "$q.IsInRole('S-1-1-1'); $q.IsInRole('Nobody')"
)
prints(
    "who the user is",
    who + "$id.Name; $id.User.Value; $id.User.GetType().FullName; $id.Groups.Count -gt 5; "
    "$id.IsAuthenticated; [Security.Principal.WindowsIdentity].FullName",
    "POSH-PC\\posh\nS-1-5-21-1004336348-1177238915-682003330-1001\nSystem.Security.Principal.SecurityIdentifier\nTrue\nTrue\nSystem.Security.Principal.WindowsIdentity",
)
prints("roles by default", roles, "True\nTrue\nFalse\nTrue\nTrue\nFalse\nFalse\nFalse")
prints(
    "roles: Hyper-V administrator",
    roles,
    "False\nFalse\nTrue\nFalse\nFalse\nTrue\nFalse\nFalse",
    POSH_ROLES="HyperVAdministrators",
)
prints(
    "roles: both, and a SID",
    roles + "; $q.IsInRole([Security.Principal.SecurityIdentifier]'S-1-5-32-551'); $id.Groups -contains 'S-1-5-32-551'",
    "True\nTrue\nTrue\nTrue\nTrue\nTrue\nFalse\nFalse\nTrue\nTrue",
    POSH_ROLES="Administrator, HyperVAdministrators,S-1-5-32-551",
)
prints("roles: none", roles, "False\n" * 7 + "False", POSH_ROLES="")
prints(
    "roles: in one expression",
    "([Security.Principal.WindowsPrincipal] "
    "[Security.Principal.WindowsIdentity]::GetCurrent()).IsInRole([Security.Principal.Windows"
    "BuiltInRole] 'Administrator'); (New-Object System.Security.Principal.WindowsPrincipal "
    "([System.Security.Principal.WindowsIdentity]::GetCurrent())).Identity.Name",
    "True\nHOST9\\u",
    COMPUTERNAME="HOST9",
    USERNAME="u",
)
prints(
    "SIDs and accounts",
    "([Security.Principal.SecurityIdentifier]'S-1-5-32-544').Translate([Security.Principal.NT"
    "Account]).Value; (New-Object "
    "Security.Principal.NTAccount('Everyone')).Translate([Security.Principal.SecurityIdentifi"
    "er]).Value; [Security.Principal.SecurityIdentifier]::new('BA').Value; (New-Object "
    "Security.Principal.SecurityIdentifier([Security.Principal.WellKnownSidType]::BuiltinAdmi"
    "nistratorsSid, $null)).Value; [Security.Principal.SecurityIdentifier]'S-1-1-0' -eq "
    "[Security.Principal.SecurityIdentifier]'s-1-1-0'; $s = "
    "[Security.Principal.SecurityIdentifier]'S-1-5-32-578'; $b = New-Object byte[] "
    "$s.BinaryLength; $s.GetBinaryForm($b, 0); $b -join ' '; (New-Object "
    "Security.Principal.SecurityIdentifier($b, 0)).Value; try { "
    "[Security.Principal.SecurityIdentifier]'nonsense' } catch { 'no' }; try { "
    "([Security.Principal.NTAccount]'No "
    "One').Translate([Security.Principal.SecurityIdentifier]) } catch { "
    "$_.Exception.InnerException.GetType().Name }",
    "BUILTIN\\Administrators\nS-1-1-0\nS-1-5-32-544\nS-1-5-32-544\nTrue\n1 2 0 0 0 0 0 5 32 "
    "0 0 0 66 2 0 0\nS-1-5-32-578\nno\nIdentityNotMappedException",
)

paths = [
    (r"GetDirectoryName('D:\a\b.vhdx')", r"D:\a"),
    (r"GetDirectoryName('D:\a')", "D:\\"),
    (r"GetDirectoryName('D:\')", ""),
    (r"GetDirectoryName('C:/a\b')", r"C:\a"),
    (r"GetDirectoryName('D:\a\\b')", r"D:\a"),
    (r"GetDirectoryName('\\server\share\x')", r"\\server\share"),
    (r"GetDirectoryName('\\server\share')", ""),
    (r"GetDirectoryName('D:\a\')", r"D:\a"),
    (r"GetDirectoryName('a\b')", "a"),
    ("GetDirectoryName('/x/y')", "/x"),
    (r"GetFileName('D:\a\b.vhdx')", "b.vhdx"),
    (r"GetFileName('C:/a\b')", "b"),
    (r"GetFileName('\\server\share\x')", "x"),
    (r"GetFileName('D:x.txt')", "x.txt"),
    (r"GetFileName('D:\a\')", ""),
    ("GetFileName('/x/y.z')", "y.z"),
    (r"GetFileNameWithoutExtension('D:\a.b\c.d.vhdx')", "c.d"),
    (r"GetFileNameWithoutExtension('D:\a.b\c')", "c"),
    ("GetFileNameWithoutExtension('/x/y.z')", "y"),
    (r"GetExtension('D:\a\b.vhdx')", ".vhdx"),
    (r"GetExtension('D:\a.b\c')", ""),
    (r"GetExtension('D:\a.')", ""),
    ("GetExtension('/x/y.z')", ".z"),
    (r"HasExtension('D:\a.b\c')", "False"),
    (r"Combine('D:\a', 'b')", r"D:\a\b"),
    (r"Combine('D:\a\', 'b')", r"D:\a\b"),
    (r"Combine('D:', 'b')", "D:b"),
    (r"Combine('D:\a', '\b')", r"\b"),
    (r"Combine('D:\a', 'C:\b')", r"C:\b"),
    (r"Combine('D:\a', '')", r"D:\a"),
    (r"Combine('D:\a', 'b', 'c')", r"D:\a\b\c"),
    (r"Combine('D:\a', 'b/c', 'd', 'e')", r"D:\a\b/c\d\e"),
    (r"Combine('a\b', 'c')", r"a\b\c"),
    (r"Combine('\\s\h', 'x')", r"\\s\h\x"),
    ("Combine('/x', 'y')", "/x/y"),
    ("Combine('/x', 'y', '/z')", "/z"),
    (r"Combine('/x', 'D:\y')", r"D:\y"),
    (r"Combine([string[]]('D:\', 'a', 'b', 'c', 'd'))", r"D:\a\b\c\d"),
    (r"GetFullPath('D:\a\..\b')", r"D:\b"),
    (r"GetFullPath('D:\a\.\\b\')", "D:\\a\\b\\"),
    (r"GetFullPath('D:\..\..\x')", r"D:\x"),
    (r"GetFullPath('C:/a\b')", r"C:\a\b"),
    (r"GetFullPath('\\server\share\..\x')", r"\\server\share\x"),
    (r"GetFullPath('D:')", "D:\\"),
    (r"GetFullPath('D:\a. .')", r"D:\a"),
    (r"GetFullPath('\x\y')", r"C:\x\y"),
    (r"GetFullPath('\\?\D:\a\..\b')", r"\\?\D:\a\..\b"),
    ("GetFullPath('/x/../y')", "/y"),
    (r"GetPathRoot('D:\a\b')", "D:\\"),
    ("GetPathRoot('C:/a')", "C:\\"),
    ("GetPathRoot('D:a')", "D:"),
    (r"GetPathRoot('\\server\share\x')", r"\\server\share"),
    (r"GetPathRoot('\x')", "\\"),
    (r"GetPathRoot('a\b')", ""),
    ("GetPathRoot('/x')", "/"),
    (r"IsPathRooted('D:\a')", "True"),
    ("IsPathRooted('D:a')", "True"),
    (r"IsPathRooted('\\s\h')", "True"),
    (r"IsPathRooted('a\b')", "False"),
    ("IsPathRooted('/x')", "True"),
    ("IsPathRooted('x')", "False"),
    (r"ChangeExtension('D:\a.b\c', 'vhdx')", r"D:\a.b\c.vhdx"),
    (r"ChangeExtension('D:\a\b.vhd', '.vhdx')", r"D:\a\b.vhdx"),
    (r"ChangeExtension('D:\a\b.vhd', [NullString]::Value)", r"D:\a\b"),
    ("ChangeExtension('/x/y.z', 'w')", "/x/y.w"),
]
listing = "; ".join(f"'<' + [IO.Path]::{call} + '>'" for call, _ in paths)
for where, environment in (("without drives", {}), ("with drives", drives)):
    answers = script(listing, **environment)[1].split("\n")
    for (call, expected), answer in zip(paths, answers, strict=False):
        check(f"[IO.Path]::{call} {where}", answer == f"<{expected}>", answer)
prints(
    "the same in a hot loop, and with using namespace",
    r"using namespace System.IO; foreach ($i in 1..500) { $a = "
    r"[IO.Path]::GetFileName('D:\a\b'); $r = [IO.Path]::IsPathRooted('D:a') }; $a; $r; "
    r"[Path]::GetExtension('D:\x.y'); [System.IO.Path]::GetFileName('D:\q'); ('IO.Path' -as "
    r"[type])::GetFileName('D:\w')",
    "b\nTrue\n.y\nq\nw",
)
prints(
    "bad paths",
    r"foreach ($s in { [IO.Path]::GetFullPath('D:\a|b') }, { [IO.Path]::GetFullPath('D:\a:b') "
    r"}, { [IO.Path]::GetFullPath('') }, { [IO.Path]::GetDirectoryName($null) }, { "
    r"[IO.Path]::GetRelativePath('a', 'b') }) { try { & $s } catch { $_.Exception.Message } }",
    'Exception calling "GetFullPath" with "1" argument(s): "Illegal characters in '
    'path."\nException calling "GetFullPath" with "1" argument(s): "The given path\'s format '
    'is not supported."\nException calling "GetFullPath" with "1" argument(s): "The path is '
    'not of a legal form."\nException calling "GetDirectoryName" with "1" argument(s): "The '
    'path is not of a legal form."\nMethod invocation failed because [Posh.Framework.Path] '
    "does not contain a method named 'GetRelativePath'.",
)
prints(
    "[IO.File]",
    r"[IO.File]::Exists('C:\tbx\File.txt'); [IO.File]::Exists('c:\TBX\file.TXT'); "
    r"[IO.File]::Exists('C:/tbx\File.txt'); [IO.File]::Exists('\\?\C:\tbx\File.txt'); "
    r"[IO.File]::Exists('C:\tbx\..\..\..\tbx\File.txt'); [IO.File]::Exists('\tbx\File.txt'); "
    r"[IO.File]::Exists('C:\tbx\nope'); [IO.File]::Exists('C:\tbx'); "
    r"[IO.File]::Exists('Q:\x'); [IO.File]::Exists('C:\tbx\File.txt '); Set-Location D:\; "
    r"[IO.File]::Exists('C:\tbx\File.txt')",
    "True\nTrue\nTrue\nTrue\nTrue\nTrue\nFalse\nFalse\nFalse\nTrue\nTrue",
    **drives,
)
prints(
    "[IO.File] writes",
    r"$null = [IO.Directory]::CreateDirectory('D:\w\x'); "
    r"[IO.File]::WriteAllText('D:\w\x\a.txt', 'hi'); [IO.File]::Move('D:\w\x\a.txt', "
    r"'D:\w\b.txt'); [IO.File]::ReadAllText('D:\W\B.TXT'); $s = "
    r"[IO.File]::OpenWrite('D:\w\c.bin'); $s.Name; $s.SetLength(7); $s.Dispose(); (Get-Item "
    r"D:\w\c.bin).Length; [IO.File]::Copy('D:\w\b.txt', 'D:\w\d.txt'); "
    r"[IO.File]::Delete('D:\w\b.txt'); [IO.File]::Delete('D:\w\never'); (Get-ChildItem "
    r"D:\w).Name -join ','",
    "hi\nD:\\w\\c.bin\n7\nx,c.bin,d.txt",
    **drives,
)
check(
    "and they are in the sandbox",
    sorted(os.listdir(work + "/drives/D/w")) == ["c.bin", "d.txt", "x"]
    and not any("\\" in n for n in os.listdir(work)),
    os.listdir(work),
)
prints(
    "[IO.Directory]",
    r"[IO.Directory]::Exists('D:\w'); [IO.Directory]::Exists('d:\W\'); "
    r"[IO.Directory]::Exists('D:'); [IO.Directory]::Exists('D:\'); "
    r"[IO.Directory]::Exists('Q:\'); ([IO.Directory]::GetFiles('D:\w') | Sort-Object) -join "
    r"','; [IO.Directory]::GetFiles('D:\w\', '*.bin'); "
    r"[IO.Directory]::GetDirectories('D:\w'); ([IO.Directory]::GetFileSystemEntries('D:\w', "
    r"'*', 'AllDirectories')).Count; ([IO.Directory]::CreateDirectory('D:\w\y')).FullName; "
    r"[IO.Directory]::GetParent('D:\w\y').FullName; [IO.Directory]::Delete('D:\w\y'); "
    r"@([IO.Directory]::EnumerateFiles('D:\w')).Count",
    "True\nTrue\nTrue\nTrue\nFalse\nD:\\w\\c.bin,D:\\w\\d.txt\nD:\\w\\c.bin\nD:\\w\\x\n3\nD:\\w\\y\nD:\\w\n2",
    **drives,
)
prints(
    "[IO.Directory] on Linux paths",
    f"[IO.Directory]::GetDirectories('{work}/drives/D')",
    work + "/drives/D/w",
    **drives,
)
prints(
    "[IO.FileInfo]",
    r"$f = [IO.FileInfo]'D:\w\d.txt'; $f.Exists; $f.Name; $f.FullName; $f.DirectoryName; "
    r"$f.Directory.FullName; '' + $f.Directory; $f.Extension; '' + $f; (New-Object "
    r"IO.FileInfo 'd:\W\D.TXT').Exists; $d = [IO.DirectoryInfo]'D:\w\x'; $d.Parent.FullName; "
    r"'' + $d.Parent; $d.Root.FullName; $null -eq $d.Parent.Parent.Parent; "
    r"([IO.DirectoryInfo]'D:\w').GetFiles('*.txt')[0].FullName",
    "True\nd.txt\nD:\\w\\d.txt\nD:\\w\nD:\\w\nD:\\w\n.txt\nD:\\w\\d.txt\nTrue\nD:\\w\nw\nD:\\\nTrue\nD:\\w\\d.txt",
    **drives,
)
watcher = Resident("-c", r"foreach ($l in $input) { [IO.File]::Exists('E:\x') }", **drives)
before = watcher.ask(b"1\n")
Path(work + "/drives/E").mkdir(parents=True)
put("drives/E/x", "")
check("a drive that comes later", (before, watcher.ask(b"2\n")) == ("False\n", "True\n"))
watcher.end()
shutil.rmtree(work + "/drives/E")
prints(
    "detours outlast any number of calls",
    "$lost = 0; foreach ($round in 1..4) { foreach ($i in 1..3000) { "
    r"if (-not [IO.File]::Exists('C:\TBX\file.TXT')) { $lost++ } }; Start-Sleep -Milliseconds 200 }; $lost",
    "0",
    **drives,
)

prints(
    "[Environment]",
    '$v = [Environment]::OSVersion; "$($v.Version) $($v.Platform) $($v.VersionString)"; '
    "[Environment]::NewLine.Length; [Environment]::Is64BitOperatingSystem; "
    "[Environment]::MachineName; [Environment]::UserName; [Environment]::Version.Major; "
    "[Environment]::GetFolderPath('CommonApplicationData'); "
    "[Environment]::GetFolderPath([Environment+SpecialFolder]::UserProfile); "
    "[Environment]::GetEnvironmentVariable('ProgramData'); "
    "[Environment]::ExpandEnvironmentVariables('%SystemRoot%\\x'); "
    "[Environment]::ProcessorCount -gt 0; [Environment]::SystemDirectory; "
    "[System.Environment]::OSVersion.Platform; [Environment]::SetEnvironmentVariable('A_B', "
    "'c'); $env:A_B",
    "10.0.26100.0 Win32NT Microsoft Windows NT "
    "10.0.26100.0\n2\nTrue\nPC7\nposh\n4\nC:\\ProgramData\nC:\\Users\\posh\nC:\\ProgramData"
    "\nC:\\Windows\\x\nTrue\nC:\\Windows\\system32\nWin32NT\nc",
    COMPUTERNAME="PC7",
)
architecture = (
    "[Runtime.InteropServices.RuntimeInformation]::OSArchitecture; "
    "[System.Runtime.InteropServices.RuntimeInformation]::ProcessArchitecture; "
    "[Environment]::Is64BitOperatingSystem; "
    "[Runtime.InteropServices.RuntimeInformation]::IsOSPlatform([Runtime.InteropServices.OSPl"
    "atform]::Windows)"
)
prints("architecture AMD64", architecture, "X64\nX64\nTrue\nTrue")
prints("architecture ARM64", architecture, "Arm64\nArm64\nTrue\nTrue", PROCESSOR_ARCHITECTURE="ARM64")
prints(
    "architecture x86 under AMD64",
    architecture,
    "X64\nX86\nTrue\nTrue",
    PROCESSOR_ARCHITECTURE="x86",
    PROCESSOR_ARCHITEW6432="AMD64",
)
check("POSH_CRLF leaves CR LF alone", run("-c", "'a' + [Environment]::NewLine + 'b'", POSH_CRLF="1")[1] == "a\r\nb\r\n")

# 9. Policies, jobs, dates
check(
    "execution policy of the command line",
    run("-ExecutionPolicy", "Bypass", "-c", "$env:PSExecutionPolicyPreference")[1] == "Bypass\n",
)
fails(
    "Start-Job",
    "Start-Job { 1 }",
    "Start-Job is not in this host: there are no background jobs.",
    "NotInThisHost,Microsoft.PowerShell.Commands.StartJobCommand",
)
prints(
    "left to stand-ins",
    "foreach ($c in 'Get-Acl', 'Set-Acl', 'Get-Service') { $null -eq (Get-Command $c -ErrorAction SilentlyContinue) }",
    "True\nTrue\nTrue",
)
prints(
    "Get-Date -UFormat",
    "$d = [datetime]'2020-01-05 14:07:09.25'; Get-Date $d -UFormat '+%Y-%m-%d %H:%M:%S %A %a "
    "%B %b %h %C %D %e|%I %j %k %l %p %R %r %T %u %U %V %W %w %y %x %X %G %g %%|%q'; "
    "Get-Date $d -UFormat '%c'; Get-Date $d -UFormat %s; (Get-Date $d -UFormat '%Z') -match "
    "'^[+-]\\d\\d$'",
    "2020-01-05 14:07:09 Sunday Sun January Jan Jan 20 01/05/20  5|02 5 14 02 PM 14:07 "
    "02:07:09 PM 14:07:09 0 0 1 0 0 20 01/05/20 14:07:09 2020 20 %|q\nSun Jan  5 14:07:09 "
    "2020\n1578233229.25\nTrue",
)
prints(
    "Get-Date -Format",
    "$d = [datetime]'2020-01-05 14:07:09.25'; foreach ($f in 'FileDate', 'FileDateTime', "
    "'d', 'D', 't', 'T', 'g', 'G', 'f', 's', 'u', 'o', 'R', 'M', 'Y', 'yyyy-MM-dd "
    "HH:mm:ss.fff', 'dddd, MMM d') { Get-Date $d -Format $f }; (Get-Date $d -Millisecond "
    "7).ToString('fffffff')",
    "20200105\n20200105T1407092500\n1/5/2020\nSunday, January 5, 2020\n2:07 PM\n2:07:09 "
    "PM\n1/5/2020 2:07 PM\n1/5/2020 2:07:09 PM\nSunday, January 5, 2020 2:07 "
    "PM\n2020-01-05T14:07:09\n2020-01-05 14:07:09Z\n2020-01-05T14:07:09.2500000\nSun, 05 Jan "
    "2020 14:07:09 GMT\nJanuary 5\nJanuary 2020\n2020-01-05 14:07:09.250\nSunday, Jan "
    "5\n0070000",
)
prints(
    "from JSON: no limit of length",
    '$t = \'x\' * 5MB; $o = "{`"a`":`"$t`"}" | ConvertFrom-Json; $o.a.Length; ($o | ConvertTo-Json -Compress).Length',
    "5242880\n5242888",
)

# 10. Odd input
check("an empty command", script("")[0] in (0, 0xFD))
check("a parse error", script("if (")[0] == 1)
check("deep nesting", script("(" * 300 + "1" + ")" * 300)[0] in (0, 1))
check(
    "a very long line of input",
    run("-c", "foreach ($l in $input) { $l.Length }", stdin=b"x" * 3_000_000 + b"\n")[1] == "3000000\n",
)
check(
    "no output to a closed pipe crashes nothing",
    subprocess.run(
        ["/bin/bash", "-c", f"{POSH} -c '1..20000' | head -1"],
        capture_output=True,
        env={"PATH": "/usr/bin:/bin"},
        timeout=30,
    ).stdout
    == b"1\n",
)
times = []
for _ in range(5):
    begin = time.time()
    script("1")
    times.append(time.time() - begin)
print(f"start-up: {min(times) * 1000:.0f} to {max(times) * 1000:.0f} ms")
shutil.rmtree(work, ignore_errors=True)
print(f"{passed} passed, {len(failed)} failed")
sys.exit(1 if failed else 0)
