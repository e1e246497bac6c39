using System.Runtime.InteropServices;
using System.Runtime.Serialization;
using System.Security.Claims;
using Microsoft.Win32.SafeHandles;

namespace Microsoft.Win32.SafeHandles
{
    public sealed class SafeAccessTokenHandle : SafeHandle
    {
        public SafeAccessTokenHandle() : base(IntPtr.Zero, ownsHandle: true)
        {
        }

        public SafeAccessTokenHandle(IntPtr handle) : base(handle, ownsHandle: true)
        {
        }

        public static SafeAccessTokenHandle InvalidHandle => new(IntPtr.Zero);
        public override bool IsInvalid => handle is 0 or -1;
        protected override bool ReleaseHandle() => true;
    }
}

namespace System.Security.Principal
{
    /// <summary>Returns the only user: see Accounts.</summary>
    public class WindowsIdentity : ClaimsIdentity, IDisposable, ISerializable, IDeserializationCallback
    {
        public new const string DefaultIssuer = "AD AUTHORITY";
        private const string TokenOfUser =
            "There are no access tokens in this host: only WindowsIdentity.GetCurrent() is supported.";

        private readonly string _user;
        private readonly string[] _groups;

        private WindowsIdentity(string user, string[] groups)
            : base(null, null, null, ClaimTypes.Name, ClaimTypes.GroupSid)
        {
            (_user, _groups) = (user, groups);
            AddClaim(Claim(ClaimTypes.Name, Name));
            AddClaim(Claim(ClaimTypes.PrimarySid, user));
            AddClaims(groups.Select(g => Claim(ClaimTypes.GroupSid, g)));
        }

        protected WindowsIdentity(WindowsIdentity identity) : this(identity._user, identity._groups)
        {
        }

        public WindowsIdentity(IntPtr userToken) => throw new NotSupportedException(TokenOfUser);
        public WindowsIdentity(IntPtr userToken, string type) => throw new NotSupportedException(TokenOfUser);
        public WindowsIdentity(
            IntPtr userToken, string type, WindowsAccountType acctType) => throw new NotSupportedException(TokenOfUser);
        public WindowsIdentity(IntPtr userToken, string type, WindowsAccountType acctType,
            bool isAuthenticated) => throw new NotSupportedException(TokenOfUser);
        public WindowsIdentity(SerializationInfo info, StreamingContext context) => throw new NotSupportedException(
            TokenOfUser);
        public WindowsIdentity(string sUserPrincipalName) => throw new NotSupportedException(TokenOfUser);

        private static Claim Claim(string type, string value) => new(
            type, value, ClaimValueTypes.String, DefaultIssuer);

        public static WindowsIdentity GetCurrent() => new(Accounts.UserSid, Accounts.UserGroups());
        public static WindowsIdentity GetCurrent(bool ifImpersonating) => ifImpersonating ? null : GetCurrent();
        public static WindowsIdentity GetCurrent(TokenAccessLevels desiredAccess) => GetCurrent();
        public static WindowsIdentity GetAnonymous() => new("S-1-5-7", []);

        public override string Name => IsAnonymous ? "" : Accounts.NameOf(_user);
        public sealed override string AuthenticationType => IsAnonymous ? "" : "NTLM";
        public override bool IsAuthenticated => !IsAnonymous;
        public virtual bool IsAnonymous => _user == "S-1-5-7";
        public virtual bool IsGuest => false;
        public virtual bool IsSystem => false;
        public SecurityIdentifier User => new(_user);
        public SecurityIdentifier Owner =>
            _groups.Contains(Accounts.Administrators) ? new(Accounts.Administrators) : User;
        public TokenImpersonationLevel ImpersonationLevel => TokenImpersonationLevel.None;
        public SafeAccessTokenHandle AccessToken => SafeAccessTokenHandle.InvalidHandle;
        public virtual IntPtr Token => IntPtr.Zero;
        public virtual IEnumerable<Claim> UserClaims => base.Claims;
        public virtual IEnumerable<Claim> DeviceClaims => [];
        public override IEnumerable<Claim> Claims => base.Claims;

        public IdentityReferenceCollection Groups
        {
            get
            {
                var groups = new IdentityReferenceCollection();
                Array.ForEach(_groups, g => groups.Add(new SecurityIdentifier(g)));
                return groups;
            }
        }

        internal bool Is(string sid) => sid == _user || _groups.Contains(sid);

        public override ClaimsIdentity Clone() => new WindowsIdentity(this);

        public static void RunImpersonated(
            SafeAccessTokenHandle safeAccessTokenHandle, Action action) => throw new NotSupportedException(TokenOfUser);
        public static T RunImpersonated<T>(
            SafeAccessTokenHandle safeAccessTokenHandle, Func<T> func) => throw new NotSupportedException(TokenOfUser);
        public static Task RunImpersonatedAsync(SafeAccessTokenHandle safeAccessTokenHandle,
            Func<Task> func) => throw new NotSupportedException(TokenOfUser);
        public static Task<T> RunImpersonatedAsync<T>(SafeAccessTokenHandle safeAccessTokenHandle,
            Func<Task<T>> func) => throw new NotSupportedException(TokenOfUser);

        public void Dispose() => Dispose(true);

        protected virtual void Dispose(bool disposing)
        {
        }

        void ISerializable.GetObjectData(
            SerializationInfo info, StreamingContext context) => throw new PlatformNotSupportedException();

        void IDeserializationCallback.OnDeserialization(object sender)
        {
        }
    }

    public class WindowsPrincipal
    (WindowsIdentity ntIdentity) : ClaimsPrincipal(ntIdentity ?? throw new ArgumentNullException(nameof(ntIdentity)))
    {
        private readonly WindowsIdentity _identity = ntIdentity;

        public override IIdentity Identity => _identity;
        public virtual IEnumerable<Claim> UserClaims => _identity.UserClaims;
        public virtual IEnumerable<Claim> DeviceClaims => _identity.DeviceClaims;

        /// <summary>A text is the name of an account or group, not of a role: "Administrators",
        /// "BUILTIN\Users".</summary>
        public override bool IsInRole(string role) => !string.IsNullOrEmpty(role) && Accounts.SidOf(role) is { }
        sid && _identity.Is(sid);

        public virtual bool IsInRole(WindowsBuiltInRole role)
            => role is >= WindowsBuiltInRole.Administrator and <= WindowsBuiltInRole.Replicator ? IsInRole((int)role) : throw new ArgumentException($"Illegal enum value: {(int)role}.", nameof(role));

        public virtual bool IsInRole(int rid) => _identity.Is("S-1-5-32-" + rid);
        public virtual bool IsInRole(SecurityIdentifier sid) => _identity.Is(
            (sid ?? throw new ArgumentNullException(nameof(sid))).Value);
    }
}
