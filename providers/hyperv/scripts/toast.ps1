# Shows a Windows notification. The script runs without common.ps1, since it needs no Hyper-V.
$request = $args[0]
$sender = 'tbx'

# Windows shows notifications only from registered senders.
[Microsoft.Win32.Registry]::SetValue('HKEY_CURRENT_USER\Software\Classes\AppUserModelId\' + $sender, 'DisplayName', 'tbx')

# Naming these types with their assembly loads them.
$null = [Windows.UI.Notifications.ToastNotificationManager, Windows.UI.Notifications, ContentType = WindowsRuntime]
$null = [Windows.Data.Xml.Dom.XmlDocument, Windows.Data.Xml.Dom.XmlDocument, ContentType = WindowsRuntime]
$content = New-Object Windows.Data.Xml.Dom.XmlDocument
$content.LoadXml([string]$request.xml)
$toast = New-Object Windows.UI.Notifications.ToastNotification $content
# With this tag, a repeated message replaces the first one.
$toast.Tag = [string]$request.tag
$toast.Group = 'tbx'
$notifier = [Windows.UI.Notifications.ToastNotificationManager]::CreateToastNotifier($sender)
$notifier.Show($toast)
# A sender whose first notification has just been shown may have no setting yet.
try { $setting = [string]$notifier.Setting } catch { $setting = '' }
return @{ setting = $setting }
