import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, rmSync } from 'node:fs';
import type { Writable } from 'node:stream';

/**
 * A shell script that starts etcd so that it exits with this process, even after `kill -9`. A subshell waits on a pipe.
 * If the pipe closes without a line, this process has died, and the subshell kills etcd.
 */
const WATCHDOG_SCRIPT = '(read -r word <&3 || kill -9 $$) >/dev/null 2>&1 & exec "$@" 3<&-';

/** The environment without etcd's `ETCD_*` settings, which may be meant for another cluster. */
const env = Object.fromEntries(
  Object.entries(process.env).filter(([name]) => !/^ETCD_(?!UNSUPPORTED_ARCH)/.test(name)),
);

/** The process of a member. */
export class EtcdProcess {
  readonly #program: string;
  readonly #workingFolder: string;
  readonly #args: () => readonly string[];
  #child: ChildProcess | null = null;
  onExit: (wasKilled: boolean) => void = () => undefined;
  /** Called after `onExit` if the process was not killed. */
  onUnexpectedExit: (reason: string) => void = () => undefined;
  /** Called with each line of its log. */
  onLine: (line: string) => void = () => undefined;

  constructor(program: string, workingFolder: string, args: () => readonly string[]) {
    this.#program = program;
    this.#workingFolder = workingFolder;
    this.#args = args;
  }

  get isRunning(): boolean {
    return this.#child !== null;
  }

  /** True after `kill`, until the process has ended. */
  get isEnding(): boolean {
    return this.#child?.killed === true;
  }

  start(): void {
    // Empty the working folder, because etcd cannot listen on a socket that a killed process has left there.
    rmSync(this.#workingFolder, { recursive: true, force: true });
    mkdirSync(this.#workingFolder, { recursive: true });
    const child = spawn('/bin/sh', ['-c', WATCHDOG_SCRIPT, 'sh', this.#program, ...this.#args()], {
      // Detach the child, so that Ctrl-C reaches only this process, which then stops the members.
      detached: true,
      cwd: this.#workingFolder,
      env,
      stdio: ['ignore', 'ignore', 'pipe', 'pipe'],
    });
    this.#child = child;
    let rest = '';
    let reason = '';
    child.stderr?.setEncoding('utf8').on('data', (text: string) => {
      const lines = (rest + text).split('\n');
      rest = lines.pop() ?? '';
      for (const line of lines) {
        const error = line.includes('"level":"info"') ? undefined : errorInLogLine(line);
        reason = error ?? (reason || line);
        this.onLine(line);
      }
    });
    child.on('close', () => {
      if (!child.killed) this.onUnexpectedExit(child.signalCode ?? reason);
    });
    child.on('exit', () => {
      const pipe = child.stdio[3] as Writable;
      pipe.on('error', () => undefined);
      pipe.end('over\n');
      this.#child = null;
      this.onExit(child.killed);
    });
  }

  pause(): void {
    this.#signal('SIGSTOP');
  }

  resume(): void {
    this.#signal('SIGCONT');
  }

  /** Pauses or resumes the process. It avoids `ChildProcess.kill`, which would set `killed`. */
  #signal(signal: 'SIGSTOP' | 'SIGCONT'): void {
    const pid = this.#child?.pid;
    if (pid !== undefined && !this.isEnding) process.kill(pid, signal);
  }

  /** Ends the process at once, as a crash would. */
  async kill(): Promise<void> {
    const child = this.#child;
    if (child === null) return;
    const exited = once(child, 'exit');
    child.kill('SIGKILL');
    await exited;
  }
}

/** The error or the reason for a panic in a line of etcd's log, or else its message. */
const errorInLogLine = (line: string) =>
  /.*"(?:msg|error|panic)":"((?:[^"\\]|\\.)*)"/.exec(line)?.[1];
