namespace System.Security.Principal;

/// <summary>The accounts of the simulated machine, and who the user is: environment variables COMPUTERNAME, USERDOMAIN,
/// USERNAME and POSH_ROLES.</summary>
internal static class Accounts
{
    private const string Machine = "S-1-5-21-1004336348-1177238915-682003330";

    public const string Administrators = "S-1-5-32-544";
    public const string HyperVAdministrators = "S-1-5-32-578";

    public static readonly (string Sid, string Name)[] WellKnown =
    [
        ("S-1-0-0", "NULL SID"), ("S-1-1-0", "Everyone"), ("S-1-2-0", "LOCAL"), ("S-1-2-1", "CONSOLE LOGON"),
        ("S-1-3-0", "CREATOR OWNER"), ("S-1-3-1", "CREATOR GROUP"), ("S-1-3-4", "OWNER RIGHTS"),
        ("S-1-5-1", @"NT AUTHORITY\DIALUP"), ("S-1-5-2", @"NT AUTHORITY\NETWORK"), ("S-1-5-3", @"NT AUTHORITY\BATCH"),
        ("S-1-5-4", @"NT AUTHORITY\INTERACTIVE"), ("S-1-5-6", @"NT AUTHORITY\SERVICE"),
        ("S-1-5-7", @"NT AUTHORITY\ANONYMOUS LOGON"), ("S-1-5-11", @"NT AUTHORITY\Authenticated Users"),
        ("S-1-5-15", @"NT AUTHORITY\This Organization"), ("S-1-5-18", @"NT AUTHORITY\SYSTEM"),
        ("S-1-5-19", @"NT AUTHORITY\LOCAL SERVICE"), ("S-1-5-20", @"NT AUTHORITY\NETWORK SERVICE"),
        ("S-1-5-64-10", @"NT AUTHORITY\NTLM Authentication"), ("S-1-5-113", @"NT AUTHORITY\Local account"),
        ("S-1-5-114", @"NT AUTHORITY\Local account and member of Administrators group"),
        ("S-1-5-83-0", @"NT VIRTUAL MACHINE\Virtual Machines"), (Administrators, @"BUILTIN\Administrators"),
        ("S-1-5-32-545", @"BUILTIN\Users"), ("S-1-5-32-546", @"BUILTIN\Guests"),
        ("S-1-5-32-547", @"BUILTIN\Power Users"), ("S-1-5-32-551", @"BUILTIN\Backup Operators"),
        ("S-1-5-32-552", @"BUILTIN\Replicator"),
        ("S-1-5-32-555", @"BUILTIN\Remote Desktop Users"), ("S-1-5-32-556", @"BUILTIN\Network Configuration Operators"),
        ("S-1-5-32-558", @"BUILTIN\Performance Monitor Users"),
        ("S-1-5-32-559", @"BUILTIN\Performance Log Users"), ("S-1-5-32-573", @"BUILTIN\Event Log Readers"),
        (HyperVAdministrators, @"BUILTIN\Hyper-V Administrators"), ("S-1-5-32-580", @"BUILTIN\Remote Management Users"),
    ];

    // Two-letter names of security descriptors.
    private static readonly Dictionary<string, string> Short = new(StringComparer.OrdinalIgnoreCase)
    {
        ["WD"] = "S-1-1-0", ["CO"] = "S-1-3-0", ["CG"] = "S-1-3-1", ["OW"] = "S-1-3-4", ["NU"] = "S-1-5-2",
        ["IU"] = "S-1-5-4", ["SU"] = "S-1-5-6", ["AN"] = "S-1-5-7", ["AU"] = "S-1-5-11", ["SY"] = "S-1-5-18",
        ["LS"] = "S-1-5-19", ["NS"] = "S-1-5-20", ["BA"] = Administrators, ["BU"] = "S-1-5-32-545",
        ["BG"] = "S-1-5-32-546", ["PU"] = "S-1-5-32-547", ["BO"] = "S-1-5-32-551", ["RD"] = "S-1-5-32-555",
        ["NO"] = "S-1-5-32-556", ["HA"] = HyperVAdministrators, ["RM"] = "S-1-5-32-580",
    };

    private static string Variable(string name,
        string otherwise) => Environment.GetEnvironmentVariable(name) is { Length : > 0 } value ? value : otherwise;

    private static string Computer => Variable("COMPUTERNAME", "POSH-PC");
    public static string UserName => Variable("USERDOMAIN", Computer) + "\\" + Variable("USERNAME", "posh");
    public static string UserSid => Machine + "-1001";

    /// <summary>The user's roles, from POSH_ROLES. Unset means an administrator; empty means no role.</summary>
    private static string[] Roles =>
        (Environment.GetEnvironmentVariable("POSH_ROLES") ?? "Administrator")
            .Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);

    public static string[] UserGroups()
    {
        var groups = new List<string> { Machine + "-513", "S-1-1-0" };
        foreach (var role in Roles)
        {
            groups.Add(role.ToLowerInvariant() switch
            {
                "administrator" or "administrators" => Administrators,
                "hypervadministrator" or "hypervadministrators" => HyperVAdministrators,
                _ => Expand(role) ?? SidOf(role) ?? throw new ArgumentException($"POSH_ROLES: '{role}' is neither Administrator nor HyperVAdministrators nor a SID."),
            });
        }
        if (groups.Contains(Administrators))
        {
            groups.Insert(2, "S-1-5-114");
        }
        groups.AddRange(
            ["S-1-5-32-545", "S-1-5-4", "S-1-2-1", "S-1-5-11", "S-1-5-15", "S-1-5-113", "S-1-2-0", "S-1-5-64-10"]);
        return groups.Distinct().ToArray();
    }

    /// <summary>The canonical text of a SID, or null.</summary>
    public static string Expand(string text)
    {
        if (Short.TryGetValue(text, out var known))
        {
            return known;
        }
        var parts = text.Split('-');
        if (parts.Length is < 4 or > 18 || !parts[0].Equals("S", StringComparison.OrdinalIgnoreCase) || parts[1] != "1")
        {
            return null;
        }
        var authority = parts[2].StartsWith("0x", StringComparison.OrdinalIgnoreCase) ? Convert.ToUInt64(parts[2], 16)
            : ulong.TryParse(parts[2], out var plain)                                 ? plain
                                                                                      : ulong.MaxValue;
        if (authority >= 1UL << 48
            || parts[3..].Any(p => !uint.TryParse(p, Globalization.NumberStyles.None, null, out _)))
        {
            return null;
        }
        return "S-1-" + authority + "-" + string.Join('-', parts[3..].Select(uint.Parse));
    }

    public static string NameOf(string sid)
    {
        if (sid == UserSid)
        {
            return UserName;
        }
        if (sid.StartsWith(Machine + "-", StringComparison.Ordinal))
        {
            return sid[(Machine.Length + 1)..] switch { "500" => Computer + @"\Administrator",
                "501" => Computer + @"\Guest", "513" => Computer + @"\None",
                _ => null };
        }
        return WellKnown.FirstOrDefault(w => w.Sid == sid).Name;
    }

    public static string SidOf(string name)
    {
        bool Fits(string full) => full.Equals(name, StringComparison.OrdinalIgnoreCase)
            || !name.Contains('\\')
                && full[(full.IndexOf('\\') + 1)..].Equals(name, StringComparison.OrdinalIgnoreCase);
        foreach (var (sid, full) in WellKnown)
        {
            if (Fits(full))
            {
                return sid;
            }
        }
        return name.StartsWith(@".\", StringComparison.Ordinal) ? SidOf(Computer + name[1..])
            : Fits(UserName)                                    ? UserSid
            : Fits(Computer + @"\Administrator")                ? Machine + "-500"
            : Fits(Computer + @"\Guest")                        ? Machine + "-501"
            : Fits(Computer + @"\None")                         ? Machine + "-513"
                                                                : null;
    }

    public static string OfType(WellKnownSidType type, SecurityIdentifier domain)
    {
        var builtin = type switch
        {
            >= WellKnownSidType.BuiltinAdministratorsSid and <= WellKnownSidType.BuiltinReplicatorSid => 544 + (type - WellKnownSidType.BuiltinAdministratorsSid),
            WellKnownSidType.BuiltinPreWindows2000CompatibleAccessSid => 554,
            WellKnownSidType.BuiltinRemoteDesktopUsersSid => 555,
            WellKnownSidType.BuiltinNetworkConfigurationOperatorsSid => 556,
            WellKnownSidType.BuiltinIncomingForestTrustBuildersSid => 557,
            WellKnownSidType.BuiltinPerformanceMonitoringUsersSid => 558,
            WellKnownSidType.BuiltinPerformanceLoggingUsersSid => 559,
            WellKnownSidType.BuiltinAuthorizationAccessSid => 560,
            WellKnownSidType.WinBuiltinTerminalServerLicenseServersSid => 561,
            _ => 0,
        };
        if (builtin > 0)
        {
            return "S-1-5-32-" + builtin;
        }
        if (type is >= WellKnownSidType.AccountAdministratorSid and <= WellKnownSidType.AccountRasAndIasServersSid)
        {
            if (domain is null)
            {
                throw new ArgumentNullException("domainSid", $"Well-known SIDs of type '{type}' require a domain SID.");
            }
            int[] rids = [500, 501, 502, 512, 513, 514, 515, 516, 517, 518, 519, 520, 553];
            return domain.Value + "-" + rids[type - WellKnownSidType.AccountAdministratorSid];
        }
        return type switch
        {
            WellKnownSidType.NullSid => "S-1-0-0", WellKnownSidType.WorldSid => "S-1-1-0",
            WellKnownSidType.LocalSid => "S-1-2-0", WellKnownSidType.CreatorOwnerSid => "S-1-3-0",
            WellKnownSidType.CreatorGroupSid => "S-1-3-1", WellKnownSidType.CreatorOwnerServerSid => "S-1-3-2",
            WellKnownSidType.CreatorGroupServerSid => "S-1-3-3", WellKnownSidType.DialupSid => "S-1-5-1",
            WellKnownSidType.NetworkSid => "S-1-5-2", WellKnownSidType.BatchSid => "S-1-5-3",
            WellKnownSidType.InteractiveSid => "S-1-5-4", WellKnownSidType.ServiceSid => "S-1-5-6",
            WellKnownSidType.AnonymousSid => "S-1-5-7", WellKnownSidType.ProxySid => "S-1-5-8",
            WellKnownSidType.EnterpriseControllersSid => "S-1-5-9", WellKnownSidType.SelfSid => "S-1-5-10",
            WellKnownSidType.AuthenticatedUserSid => "S-1-5-11", WellKnownSidType.RestrictedCodeSid => "S-1-5-12",
            WellKnownSidType.TerminalServerSid => "S-1-5-13", WellKnownSidType.RemoteLogonIdSid => "S-1-5-14",
            WellKnownSidType.LocalSystemSid => "S-1-5-18", WellKnownSidType.LocalServiceSid => "S-1-5-19",
            WellKnownSidType.NetworkServiceSid => "S-1-5-20", WellKnownSidType.NtlmAuthenticationSid => "S-1-5-64-10",
            WellKnownSidType.DigestAuthenticationSid => "S-1-5-64-21",
            WellKnownSidType.SChannelAuthenticationSid => "S-1-5-64-14",
            WellKnownSidType.ThisOrganizationSid => "S-1-5-15",
            WellKnownSidType.OtherOrganizationSid => "S-1-5-1000",
            _ => throw new ArgumentException($"The well-known SID of type '{type}' cannot be created.", "sidType"),
        };
    }
}
