// apps: the clients: the command line, those of TLC, Apalache and Quint, the language server, the MCP server and the
// web pages. They decide nothing, and reach the checker only through `commands`. Start reading at `cli/commands.ts`.
// Files are imported directly, so that a client loads only those that it needs.
export {};
