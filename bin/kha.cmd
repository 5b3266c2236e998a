@echo off
rem kha ARGUMENT..: the command of this clone on Windows. It is built on first use, and after each pull, checkout or commit.
setlocal EnableExtensions DisableDelayedExpansion
for %%r in ("%~dp0..") do set "_kha_root=%%~fr"
set "_kha_home=%_kha_root%\target\windows-command"
rem The reflog grows whenever HEAD moves. Graphical Git clients put no git on the PATH that could be asked.
for %%l in ("%_kha_root%\.git\logs\HEAD") do set "_kha_built=%_kha_home%\built-%%~zl"
if exist "%_kha_built%" goto run

for %%m in (mvn.cmd) do set "_kha_maven=%%~$PATH:m"
if not defined _kha_maven goto no_maven
echo kha is built first, because its sources are new 1>&2
for %%d in (bin lib) do if not exist "%_kha_home%\%%d" mkdir "%_kha_home%\%%d"
if exist "%_kha_home%\built-*" del "%_kha_home%\built-*"
call "%_kha_maven%" -B -f "%_kha_root%\pom.xml" -pl kha-cli -am -Dmaven.test.skip package <nul >"%_kha_home%\build.log" 2>&1
if errorlevel 1 goto failed
copy /b /y "%_kha_root%\kha-cli\target\kha.jar" "%_kha_home%\lib\kha.jar" >nul
if errorlevel 1 goto in_use
copy /b /y "%_kha_root%\kha-cli\src\main\sh\kha.cmd" "%_kha_home%\bin\kha.cmd" >nul
if errorlevel 1 goto in_use
echo built>"%_kha_built%"

:run
rem This does not return. With "call", the arguments would be expanded a second time.
"%_kha_home%\bin\kha.cmd" %*

:no_maven
echo kha: no Maven found: install Maven 3.10 or later, and add its bin directory to the PATH 1>&2
exit /b 1

:failed
echo kha: building kha failed. It needs JDK 25 and Maven 3.10 or later: see "%_kha_home%\build.log" 1>&2
exit /b 1

:in_use
echo kha: cannot write to "%_kha_home%": try again when no other kha is running 1>&2
exit /b 1
