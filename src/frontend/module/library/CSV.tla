---- MODULE CSV ----
LOCAL INSTANCE TalusFolds

CSVRead(columns, delimiter, file) == OutsideValue("CSVRead", <<columns, delimiter, file>>)
CSVRecords(file) == OutsideValue("CSVRecords", <<file>>)

\* These are TRUE, and append a line if the run allows writing.
CSVWrite(template, val, file) == WriteFile("CSVWrite", <<template, val, file>>, TRUE)
CSVWriteRecord(record, delim, headers, file) == WriteFile("CSVWriteRecord", <<record, delim, headers, file>>, TRUE)
====
