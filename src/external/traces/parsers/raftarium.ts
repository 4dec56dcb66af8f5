import { fieldsIn, isFields, nameOf, textOf, type Fields } from '../fields.js';
import type { Note } from '../trace-builder.js';
import type { Source } from '../source.js';
import { Structs, type Stated } from '../structs.js';
import { PER_MS, stampIn } from '../times.js';
import { EVENTS, type RecordedRequest, type State } from '../trace.js';

/** Our own format (docs/your-own-run.md): one JSON object per line, for each thing that a server has handled. */
export const own: Source = {
  name: 'own',
  isIts: (line) => {
    const fields = fieldsIn(line);
    return fields !== null && 'node' in fields && 'ev' in fields;
  },
  *read(lines, notebook) {
    const structs = new Structs(notebook.tells);
    for (const [i, line] of lines.entries()) {
      yield;
      // Tests print other text between the lines.
      if (!line.startsWith('{')) {
        if (line.includes('"ev":')) notebook.miss(i + 1);
        continue;
      }
      const fields = fieldsIn(line);
      const note = fields === null ? null : noteOf(fields, structs);
      if (note === null) notebook.miss(i + 1);
      else notebook.note(i + 1, withRepetition(note, notebook.stateOf(note.node)));
    }
  },
};

function noteOf(fields: Fields, structs: Structs): Note | null {
  const { t, node: id, boot, ev, peer: end, path, req, res, state } = fields;
  const event = EVENTS.find((one) => one === textOf(ev).toLowerCase());
  const node = nameOf(id);
  if (node === undefined || event === undefined) return null;
  const peer = nameOf(end) ?? null;
  const isCall = event === 'send' || event === 'request' || event === 'reply';
  const request = isCall ? structs.request(req, event === 'request' ? peer : node, path) : null;
  const taken = event === 'snapshot' ? structs.snapshot(req) : undefined;
  const stated = isFields(state) ? structs.state(state, taken) : { snapshot: taken };
  const told = event === 'request' ? afterRequest(stated, request) : stated;
  return {
    node,
    event,
    at: stampIn(t, PER_MS.ms),
    boot: boot === undefined ? undefined : textOf(boot),
    peer,
    request,
    reply: request === null ? null : structs.reply(res, request),
    command: event === 'command' ? textOf(req) : null,
    changes: told.changes,
    snapshot: told.snapshot,
    rewrites: told.rewrites,
  };
}

/** A log can show that a snapshot was installed without naming it. An unknown request may have been one, too. */
function afterRequest(stated: Stated, request: RecordedRequest | null): Stated {
  const { snapshot, rewrites } = stated;
  if (rewrites === undefined) return stated;
  if (request === null) return { ...stated, rewrites: { ...rewrites, bySnapshot: true } };
  if (request.path !== '/install_snapshot') return stated;
  const { lastIncludedIndex, lastIncludedTerm } = request.body;
  const isInstalled = (snapshot?.lastIncludedIndex ?? rewrites.from - 1) === lastIncludedIndex;
  if (!isInstalled) return stated;
  return { ...stated, snapshot: { lastIncludedIndex, lastIncludedTerm, ...snapshot } };
}

/** Some recorders show a snapshot only by writing the rest of the log again. */
function withRepetition(note: Note, { log }: State): Note {
  const { from = 1, entries = [] } = note.rewrites ?? {};
  if (from === 1 || log === undefined) return note;
  const own = log.has(from) ? log.at(from) : undefined;
  if (own?.term !== entries[0]?.term) return note;
  return { ...note, changes: { ...note.changes, repeatedAfter: from - 1 } };
}
