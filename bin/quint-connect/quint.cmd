@node "%~dp0stand-in.js" %*
