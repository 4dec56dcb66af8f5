import { describe, expect, it } from 'vitest';
import { messageGlyphOf } from '../../../../../src/app/diagrams/stage/messages/message-glyphs.js';
import type { Exchange } from '../../../../../src/core/simulation/exchange.js';

/** The glyph of a request with the entries from index 3 on. */
function entriesGlyph(commands: readonly string[], room: number, leaderCommit = 0) {
  const entries = commands.map((command) => ({ term: 1, command }));
  const request = {
    term: 1,
    leaderId: 'S1',
    prevLogIndex: 2,
    prevLogTerm: 1,
    entries,
    leaderCommit,
  };
  const exchange = { path: '/append_entries', phase: 'request', request } as unknown as Exchange;
  const glyph = messageGlyphOf(exchange, room);
  if (!('entries' in glyph)) throw new Error(`A ${glyph.kind} has no entries`);
  return glyph;
}

function textsOf(commands: readonly string[], room: number): readonly string[] {
  const glyph = entriesGlyph(commands, room);
  const texts = [...glyph.entries.map(({ text }) => text), glyph.more];
  return texts.filter((text) => text !== '');
}

const THREE = ['SET x = 1', 'SET y = 2', 'SET z = 3'];

describe('A message with entries', () => {
  it.each([
    [100, ['x=1', 'y=2', 'z=3']],
    [90, ['x=1', 'y=2', '…']],
    [50, ['x=1', '…']],
  ])('represents all of its entries within %d px', (room, texts) => {
    expect(textsOf(THREE, room)).toEqual(texts);
  });

  it('shows its first entry instead of a bare count when there is no room', () => {
    expect(textsOf(THREE, 10)).toEqual(['x=1', '…']);
  });

  it('shows its only entry however little room there is', () => {
    expect(textsOf(['SET x = 201'], 0)).toEqual(['x=201']);
  });

  it('omits a long value instead of truncating it', () => {
    expect(textsOf(['SET x = 123456789012'], 60)).toEqual(['x=…']);
  });

  it('shows as committed only the entries that its leaderCommit covers', () => {
    const { entries } = entriesGlyph(THREE, 100, 4);
    expect(entries.map(({ isCommitted }) => isCommitted)).toEqual([true, true, false]);
  });
});
