# Returns the path of an image and creates its folder. tbx writes the image itself.
$image = Get-TbxImageFile
$null = [IO.Directory]::CreateDirectory([IO.Path]::GetDirectoryName($image))
return @{ path = $image }
