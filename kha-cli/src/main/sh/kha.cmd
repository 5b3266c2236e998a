@echo off
rem The command kha on Windows. As bin\kha.cmd, it runs ..\lib\kha.jar with the java of JAVA_HOME or of the PATH.
rem KHA_JAVA_OPTS has further options for the JVM, separated by spaces.
setlocal EnableExtensions DisableDelayedExpansion
set "_kha_jar=%~dp0..\lib\kha.jar"
if not exist "%_kha_jar%" goto no_jar

if defined JAVA_HOME goto java_home
rem A bare "java" would be looked for in the current directory first.
for %%j in (java.exe) do set "_kha_java=%%~$PATH:j"
if not defined _kha_java goto no_java
goto version

:java_home
set "_kha_java=%JAVA_HOME:"=%\bin\java.exe"
if not exist "%_kha_java%" goto wrong_home

:version
for %%j in ("%_kha_java%") do set "_kha_release=%%~dpj..\release"
if not exist "%_kha_release%" goto run
set "_kha_version=25"
for /f "usebackq tokens=1,2 delims==" %%a in ("%_kha_release%") do if "%%a"=="JAVA_VERSION" set _kha_version=%%b
set "_kha_version=%_kha_version:"=%"
for /f "delims=.-" %%v in ("%_kha_version%") do if %%v LSS 25 goto old_java

:run
rem These options save CPU time in short calls; the launcher for bash explains them. The JVM refuses a second garbage collector.
set "_kha_options=-XX:Tier4InvocationThreshold=500000 -XX:Tier4MinInvocationThreshold=60000 -XX:Tier4CompileThreshold=1500000"
set "_kha_options=%_kha_options% -XX:Tier4BackEdgeThreshold=4000000 -XX:CompileCommand=quiet"
set "_kha_early=-XX:CompileCommand=CompileThresholdScaling,com.sun.crypto.provider"
set "_kha_options=%_kha_options% %_kha_early%.GHASH::update,0.002 %_kha_early%.GHASH::processBlocks,0.002 %_kha_early%.CounterMode::crypt,0.002"
if not defined KHA_JAVA_OPTS if not defined JDK_JAVA_OPTIONS if not defined JAVA_TOOL_OPTIONS if not defined _JAVA_OPTIONS set "_kha_options=%_kha_options% -XX:+UseSerialGC"
rem By itself, the JVM writes its warnings among the command's results.
"%_kha_java%" -Xlog:disable -XX:+DisplayVMOutputToStderr -XX:-UsePerfData %_kha_options% %KHA_JAVA_OPTS% -jar "%_kha_jar%" %*
exit /b %errorlevel%

:no_jar
echo kha: cannot read "%_kha_jar%": keep the directories bin and lib together, and add bin to the PATH 1>&2
exit /b 1

:no_java
echo kha: no Java found: install Java 25 or later, or set JAVA_HOME 1>&2
exit /b 1

:wrong_home
echo kha: there is no "%_kha_java%": set JAVA_HOME to Java 25 or later, or unset it 1>&2
exit /b 1

:old_java
echo kha: "%_kha_java%" is too old: install Java 25 or later, or set JAVA_HOME to one 1>&2
exit /b 1
