// Holds a lock of npm's redlock for a drill. From the root of the checkout:
//
//   npm ci --prefix live/examples/redlock
//   fence-live drill --service redis -- node live/examples/redlock/holder.mjs
import { existsSync } from "node:fs";
import { env, exit } from "node:process";
import { setTimeout as sleep } from "node:timers/promises";
import { Redis } from "ioredis";
import Redlock from "redlock";

const { LOCK_URL, LOCK_NAME, LOCK_LEASE_MS, LOCK_STOP } = env;
if (!LOCK_URL || !LOCK_NAME || !LOCK_LEASE_MS || !LOCK_STOP) throw new Error("run this under fence-live drill");
const redlock = new Redlock([new Redis(LOCK_URL).on("error", (error) => console.error(error.message))]);
let hasWorked = false;

/**
 * @param {string} stop the file that ends the work
 * @param {AbortSignal} signal is aborted when the library fails to extend the lock
 * @returns {Promise<void>}
 */
async function work(stop, signal) {
  hasWorked = true;
  console.log("acquired");
  for (; !signal.aborted && !existsSync(stop); await sleep(50)) console.log("write");
  console.log(signal.aborted ? "lost" : "released"); // using releases the lock next
}

// using gives up after ten retries, and renews the lock while the work goes on.
while (!hasWorked) {
  await redlock
    .using([LOCK_NAME], Number(LOCK_LEASE_MS), (signal) => work(LOCK_STOP, signal))
    .catch((error) => console.error(String(error)));
}
exit();
