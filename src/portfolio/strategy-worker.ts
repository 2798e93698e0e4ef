import { diskHost } from "../frontend/model/disk-host.ts";
import { serveStrategy } from "./serve-strategy.ts";

serveStrategy(diskHost());
