import type { Problem, Read } from '../core/history/schema.js';
import { readScenario, toScenario, type ScenarioDocument } from '../teaching/scenarios/document.js';
import { deflate, inflate } from './deflate.js';
import { packing } from './link-packing.js';

/** Maximum number of characters after `#run=`. */
export const LONGEST_LINK = 8_000;

export const MOST_UNPACKED = 1_000_000;

/**
 * The text after `#run=` in a link to this run: packed, deflated and in base64url. Null if the run is too long for a
 * link.
 */
export async function toLink(document: ScenarioDocument): Promise<string | null> {
  return deflate(JSON.stringify(packing.pack(toScenario(document))), LONGEST_LINK);
}

/** Reads the text from `encodeRunLink`. Never rejects. */
export async function fromLink(text: string): Promise<Read<ScenarioDocument>> {
  const found = await inflated(text);
  return 'kind' in found
    ? { ok: false, problems: [found] }
    : readScenario(packing.unpack(found.json));
}

async function inflated(text: string): Promise<{ readonly json: unknown } | Problem> {
  if (text.length > LONGEST_LINK) return { kind: 'too-large', most: LONGEST_LINK };
  try {
    const packed = await inflate(text, MOST_UNPACKED);
    if (packed === null) return { kind: 'too-large', most: MOST_UNPACKED };
    return { json: JSON.parse(packed) };
  } catch {
    return { kind: 'damaged' };
  }
}
