// What clients may know about the engines of `check`.
export { mainEngines, onlyFindsViolations } from "../portfolio/strategies.ts";
