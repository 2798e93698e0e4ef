import { diskHost } from "../model/disk-host.ts";
import { serveStrategy } from "./serve-strategy.ts";

serveStrategy(diskHost());
