// The entry point of the worker that runs one strategy of a portfolio.
import { diskHost } from "../../frontend/model/disk-host.ts";
import { serveStrategy } from "./serve-strategy.ts";

serveStrategy(diskHost());
