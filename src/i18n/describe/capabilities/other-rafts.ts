import { say } from '../../texts.js';
import type { Of } from './parts.js';

/** Phrases about nodes that are not correct simulated ones: edited, buggy or real. */
export const otherRafts = {
  'lines-edited': (f: Of<'lines-edited'>) => {
    const count = Object.keys(f.edits).length;
    if (count === 0) return [say('no-line-edited', f)];
    return [count === 1 ? say('line-edited', f) : say('lines-edited', { ...f, count })];
  },
  'mistake-set': (f: Of<'mistake-set'>) => {
    if (f.mistake === null) {
      return f.node === null
        ? [say('no-mistakes', f)]
        : [say('no-mistake-in', { ...f, node: f.node })];
    }
    const values = { ...f, mistake: say(f.mistake) };
    return f.node === null
      ? [say('mistake-in-all', values)]
      : [say('mistake-in', { ...values, node: f.node })];
  },
  'node-seen': (f: Of<'node-seen'>) => {
    const log = say(f.entries === 0 ? 'empty-log' : 'so-many-entries', f);
    const values = { ...f, log };
    if (f.how === 'restarted') {
      const title = say('seen-restarted', values);
      return f.term === 0 && f.entries === 0 ? [title, say('begins-empty', f)] : [title];
    }
    return [say(f.how === 'first' ? 'seen' : 'seen-again', values)];
  },
  'node-out-of-reach': (f: Of<'node-out-of-reach'>) => [
    say('out-of-reach', f),
    say('process-or-way-gone', f),
    say('shown-as-last-seen', f),
  ],
  'fault-used': (f: Of<'fault-used'>) => {
    const deed = say(f.fault);
    return f.peer === null
      ? [say('told-to', { ...f, deed })]
      : [say('told-to-peer', { ...f, deed, peer: f.peer })];
  },
};
