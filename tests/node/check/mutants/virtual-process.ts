/*
 * Runs a server's source in this process, on a virtual clock, with a disk and a network in memory. A whole check then
 * takes seconds of processor time and no waiting. It provides only the parts of Node.js that the example uses.
 */
import { join } from 'node:path';
import { compileFunction } from 'node:vm';
import { applyEdits, nodesOf, type SourceEdit } from './syntax.js';
import type { VirtualClock } from './virtual-clock.js';

const GLOBALS = [
  'modules',
  'guard',
  'process',
  'console',
  'performance',
  'Math',
  'AbortSignal',
  'setTimeout',
  'setInterval',
  'clearTimeout',
  'clearInterval',
] as const;

export type Program = (globals: Record<(typeof GLOBALS)[number], unknown>) => void;

const insert = (at: number, text: string) => ({ start: at, end: at, text });

/** Compiles a module so that an endless loop throws, and an error in an async function ends its process. */
export function compileProgram(source: string): Program {
  const edits = nodesOf(source).flatMap(({ node }): SourceEdit[] => {
    const { type, test, body } = node;
    if (type === 'ImportDeclaration') {
      const text = source.slice(node.start, node.end);
      return [
        { ...node, text: text.replace(/import (.*) from (.*);/s, 'const $1 = modules[$2];') },
      ];
    }
    if (type === 'WhileStatement' || type === 'ForStatement')
      return [insert(test.start, 'guard.loop(), ')];
    if (node['async'] !== true) return [];
    return [
      insert(body.start + 1, 'try {'),
      insert(body.end - 1, '} catch (e) { guard.crash(e); }'),
    ];
  });
  const run = compileFunction(`'use strict';${applyEdits(source, edits)}`, [...GLOBALS]);
  return (globals) => run(...GLOBALS.map((name) => globals[name]));
}

export interface OutgoingCall {
  readonly to: number;
  readonly path: string;
  readonly text: string;
  /** False once the caller has given up or died. */
  isOpen(): boolean;
  /** Ends the call with a reply, or with null for a closed connection. */
  finish(reply: string | null): void;
}

export interface Machine {
  readonly id: number;
  readonly servers: number;
  readonly clock: VirtualClock;
  readonly random: () => number;
  readonly disk: Map<string, string>;
  readonly send: (call: OutgoingCall) => void;
  readonly env?: Readonly<Record<string, string>> | undefined;
}

export interface HttpResponse {
  readonly status: number;
  readonly text: string;
}

const FIRST_PORT = 8000;
const MAX_LOOP_TURNS = 100_000;
/** A server that schedules more than this has timers that multiply, and would run out of memory. */
const MAX_PENDING_TIMERS = 500;

/** All calls share one error, because capturing a stack is slow. */
const CLOSED = new Error('closed');

export const addressOf = (id: number) => `127.0.0.1:${FIRST_PORT + id}`;

export class VirtualProcess {
  /** Why the process has ended, or null while it runs. */
  ending: string | null = null;
  #handler: ((incoming: object, response: object) => void) | null = null;
  #loopTurns = 0;
  readonly #timers = new Set<object>();
  readonly #machine: Machine;

  constructor(program: Program, machine: Machine) {
    this.#machine = machine;
    const { id, servers, clock, random, env } = machine;
    const peers = Array.from({ length: servers }, (_, i) => `${i}=http://${addressOf(i)}`);
    const place = {
      RAFT_ID: `${id}`,
      RAFT_LISTEN: addressOf(id),
      RAFT_PEERS: peers.toSpliced(id, 1).join(),
      RAFT_DATA: '/data',
    };
    const clear = (timer: object) => this.#timers.delete(timer);
    const globals = {
      modules: this.#modules(),
      guard: {
        crash: (error: unknown) => this.kill(String(error)),
        loop: () => {
          if (++this.#loopTurns > MAX_LOOP_TURNS) throw new Error('An endless loop');
        },
      },
      process: { env: { ...env, ...place } },
      console: { log() {} },
      performance: { now: () => clock.now },
      Math: Object.create(Math, { random: { value: random } }),
      AbortSignal: { timeout: (ms: number) => ({ ms }) },
      setTimeout: (run: () => void, ms: number) => this.#setTimer(run, ms, false),
      setInterval: (run: () => void, ms: number) => this.#setTimer(run, ms, true),
      clearTimeout: clear,
      clearInterval: clear,
    };
    this.#run(() => program(globals));
  }

  get isListening(): boolean {
    return this.ending === null && this.#handler !== null;
  }

  kill(reason = 'killed'): void {
    this.ending ??= reason;
  }

  /** Passes a request to the server. `respond` is called if it ever replies. */
  receive(url: string, text: string, respond: (response: HttpResponse) => void): void {
    let status = 200;
    const response = {
      writeHead: (code: number) => ((status = code), response),
      setHeader: () => response,
      end: (body = '') => this.ending === null && respond({ status, text: body }),
    };
    this.#run(() => this.#handler?.({ url, text, headers: {} }, response));
  }

  #run(action: () => void): void {
    if (this.ending !== null) return;
    this.#loopTurns = 0;
    try {
      action();
    } catch (error) {
      this.kill(String(error));
    }
  }

  #setTimer(action: () => void, ms: number, repeats: boolean): object {
    const timer = {};
    if (this.#timers.add(timer).size > MAX_PENDING_TIMERS) throw new Error('Too many timers');
    // Node.js replaces an invalid delay with 1 ms.
    const delay = ms >= 1 && ms < 2 ** 31 ? ms : 1;
    const fire = () => {
      if (!this.#timers.has(timer) || this.ending !== null) return;
      if (repeats) this.#machine.clock.after(delay, fire);
      else this.#timers.delete(timer);
      this.#run(action);
    };
    this.#machine.clock.after(delay, fire);
    return timer;
  }

  #modules() {
    const { disk } = this.#machine;
    const read = (file: string) => {
      if (!disk.has(file)) throw new Error(`ENOENT: ${file}`);
      return disk.get(file) as string;
    };
    const write = (file: string, text: string) => this.ending === null && disk.set(file, text);
    return {
      'node:path': { join },
      'node:stream/consumers': {
        json: ({ text }: { text: string }) => Promise.resolve(text).then(JSON.parse),
      },
      'node:fs': {
        existsSync: (file: string) => disk.has(file),
        readFileSync: read,
        writeFileSync: write,
        renameSync: (from: string, to: string) => write(to, read(from)) && disk.delete(from),
      },
      'node:http': {
        request: this.#request,
        createServer: (handler: () => void) => ({
          listen: (_port: number, _host: string, onListening = () => {}) => {
            this.#handler = handler;
            this.#setTimer(onListening, 1, false);
          },
        }),
      },
    };
  }

  readonly #request = (
    url: string,
    { signal }: { signal: { ms: number } },
    onResponse: (response: object) => void,
  ) => {
    const [, port, path] = /^http:\/\/[\d.]+:(\d+)(\/.*)$/.exec(url) ?? [];
    if (path === undefined) throw new TypeError('Invalid URL');
    const { clock, send } = this.#machine;
    const deadline = clock.now + signal.ms;
    let onError: (error: Error) => void;
    let isFinished = false;
    const isOpen = () => !isFinished && this.ending === null && clock.now <= deadline;
    const finish = (reply: string | null) => {
      if (!isOpen()) return;
      isFinished = true;
      this.#run(() => (reply === null ? onError(CLOSED) : onResponse({ text: reply })));
    };
    const outgoing = {
      on: (_event: 'error', listener: typeof onError) => ((onError = listener), outgoing),
      end: (text: string) => {
        if (this.ending !== null) return;
        clock.after(signal.ms, () => finish(null));
        send({ to: Number(port) - FIRST_PORT, path, text, isOpen, finish });
      },
    };
    return outgoing;
  };
}
