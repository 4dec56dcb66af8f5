import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { deleteFolderOnExit } from '../processes/delete-folder-on-exit.js';
import type { JsonObject } from '../dialect/dialect.js';
import type { UserSpecifiedRoutes } from '../dialect/routes.js';
import { checkTexts } from './check-texts.js';
import { HttpNode, type HttpNodeContext } from './http-node.js';
import { NodeProcess } from './node-process.js';
import { ProgramError, type StartNode } from './node-under-test.js';
import { agreeOnLanguage } from './probes/agree-on-language.js';
import type { WithFreshNode } from './probes/probe.js';
import { RpcBodyTranslator } from './translator.js';

/** The routes and the sample entry that the user gave on the command line. */
export interface WireProtocolHints {
  readonly routes?: UserSpecifiedRoutes;
  readonly sampleEntry?: JsonObject | undefined;
}

/** Starts the user's program once for each case. A fresh process is the only reset that every program has. */
export class ProgramUnderTest implements HttpNodeContext {
  readonly translator = new RpcBodyTranslator();
  readonly notes = new Map<string, string>();
  readonly routes: UserSpecifiedRoutes;
  /** True once any of its processes has listened. */
  hasStarted = false;
  readonly #command: readonly string[];
  readonly #sampleEntry: JsonObject | undefined;
  readonly #folder = mkdtempSync(join(tmpdir(), 'raftarium-check-'));
  readonly #processes: NodeProcess[] = [];
  #lastStart: Promise<unknown> = Promise.resolve();
  #probing: Promise<void> | null = null;
  #isClosed = false;

  constructor(command: readonly string[], hints: WireProtocolHints = {}) {
    this.routes = hints.routes ?? {};
    this.#sampleEntry = hints.sampleEntry;
    this.#command = command;
    deleteFolderOnExit(this.#folder);
  }

  /**
   * Starts a fresh process for a case. The probes run before the second process, because they use the dialect that the
   * first case learns by listening.
   */
  readonly startNode: StartNode = async (servers, onCall) => {
    if (this.#processes.length > 0) await this.agreeOnLanguage();
    return this.#start(servers, (process) => new HttpNode(process, this, onCall));
  };

  /** Probes the program once. Rejects with a `ProgramError` unless it understands the checker. */
  readonly agreeOnLanguage = (): Promise<void> =>
    (this.#probing ??= agreeOnLanguage(this.#withFreshNode, this, this.#sampleEntry));

  /**
   * Appends the output of the program's first process to a sentence. That process ran long enough to time out, so its
   * output may explain why no election started.
   */
  withFirstOutput(sentence: string): string {
    return this.#processes[0]?.withOutput(sentence) ?? sentence;
  }

  /** Stops every process, and deletes their data. */
  async close(): Promise<void> {
    this.#isClosed = true;
    await Promise.all(this.#processes.map((process) => process.close()));
    await this.#lastStart;
    rmSync(this.#folder, { recursive: true, force: true });
  }

  readonly #withFreshNode: WithFreshNode = async (use) => {
    const process = await this.#start(3, (created) => created);
    return use(process).finally(() => process.close());
  };

  /**
   * Starts one process at a time: starting takes the most CPU, and would delay the timers of the running nodes. `wrap` is
   * called before the program starts, so that it misses no request.
   */
  #start<T>(servers: number, wrap: (process: NodeProcess) => T): Promise<T> {
    const started = this.#lastStart.then(async () => {
      const process = await NodeProcess.create(this.#command, servers, this.#folder);
      this.#processes.push(process);
      try {
        if (this.#isClosed) throw new ProgramError(checkTexts.stopped);
        const wrapped = wrap(process);
        await process.start();
        this.hasStarted = true;
        return wrapped;
      } catch (error) {
        await process.close();
        throw error;
      }
    });
    this.#lastStart = started.catch(() => undefined);
    return started;
  }
}
