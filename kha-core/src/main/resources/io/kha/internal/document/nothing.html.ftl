<#ftl output_format="HTML">
<!DOCTYPE html>
<html lang="en">
<head><meta charset="utf-8"><title>Apply</title></head>
<body style="font: 15px system-ui, sans-serif">There was nothing to apply.</body>
</html>
