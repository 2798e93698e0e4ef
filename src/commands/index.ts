// commands: everything between a client and the engines. `api` has a function for each command; `runner` and `stages`
// pose its queries, `portfolio` schedules their strategies, and `report` prints the `answer`. `suite`, `jobs` and
// `cluster` run many commands. Start reading at `api/check.ts`, then `runner/plans.ts`.
// Files are imported directly, so that a client loads only those that it needs.
export {};
