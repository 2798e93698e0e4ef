---- MODULE IOUtils ----
LOCAL INSTANCE TLC
LOCAL INSTANCE Integers
LOCAL INSTANCE Sequences
LOCAL INSTANCE TalusFolds

\* These results are over STRING, because then no field is computed that nobody asks for.
LOCAL NotRun(operator) == [field \in STRING |->
  NotSupported(operator \o "(...)." \o field \o ", which only the program can tell,")]
LOCAL NotWritten == [field \in STRING |->
  IF field = "exitValue" THEN 0 ELSE NotSupported("Serialize(...)." \o field \o ", which needs the file,")]

\* Files are read as text; the binary format of TLC is not.
Deserialize(src, options) == OutsideValue("Deserialize", <<src, options>>)
IODeserialize(absoluteFilename, compressed) == NotSupported("IODeserialize, which reads TLC's binary format,")

\* Nothing is written.
IOSerialize(val, absoluteFilename, compress) == TRUE

LOCAL IsWritten(value, dest, options) == WriteFile("Serialize", <<value, dest, options>>, FALSE)
\* Writes text if the run allows writing. A failure is an evaluation error.
Serialize(value, dest, options) ==
  IF options.format = "NDJSON" THEN IsWritten(value, dest, options) \in BOOLEAN \* TRUE, like ndJsonSerialize
  ELSE IF IsWritten(value, dest, options) THEN [exitValue |-> 0, stdout |-> "", stderr |-> ""]
  ELSE NotWritten

\* No program is started.
IOExec(command) == NotRun("IOExec")
IOEnvExec(env, command) == NotRun("IOEnvExec")
IOExecTemplate(commandTemplate, parameters) == NotRun("IOExecTemplate")
IOEnvExecTemplate(env, commandTemplate, parameters) == NotRun("IOEnvExecTemplate")

IOEnv == OutsideValue("IOEnv", <<>>)
atoi(str) == OutsideValue("atoi", <<str>>)
zeroPadN(n, width) ==
  FoldElements(LAMBDA i, padded : "0" \o padded, ToString(n), 1..(width - Len(ToString(n))))
====
