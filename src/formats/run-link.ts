import type { ValidationResult } from '../core/history/json-validators.js';
import type { ValidationProblem } from '../core/history/validation-problem.js';
import {
  parseScenario,
  scenarioToJson,
  type ScenarioDocument,
} from '../teaching/scenarios/scenario-document.js';
import { deflateToBase64Url, inflateFromBase64Url } from './deflate-base64url.js';
import { runLinkCodec } from './run-link-codec.js';

/** Maximum number of characters after `#run=`. */
export const MAX_LINK_LENGTH = 8_000;

export const MAX_UNPACKED_LINK_BYTES = 1_000_000;

/**
 * Encodes a run as the text after `#run=`: packed, deflated and in base64url. Returns null if the run is too long for a
 * link.
 */
export async function encodeRunLink(document: ScenarioDocument): Promise<string | null> {
  return deflateToBase64Url(
    JSON.stringify(runLinkCodec.pack(scenarioToJson(document))),
    MAX_LINK_LENGTH,
  );
}

/** Reads the text from `encodeRunLink`. Never rejects. */
export async function decodeRunLink(text: string): Promise<ValidationResult<ScenarioDocument>> {
  const inflated = await inflateJson(text);
  return 'kind' in inflated
    ? { ok: false, problems: [inflated] }
    : parseScenario(runLinkCodec.unpack(inflated.json));
}

async function inflateJson(text: string): Promise<{ readonly json: unknown } | ValidationProblem> {
  if (text.length > MAX_LINK_LENGTH) return { kind: 'too-large', most: MAX_LINK_LENGTH };
  try {
    const packed = await inflateFromBase64Url(text, MAX_UNPACKED_LINK_BYTES);
    if (packed === null) return { kind: 'too-large', most: MAX_UNPACKED_LINK_BYTES };
    return { json: JSON.parse(packed) };
  } catch {
    return { kind: 'damaged' };
  }
}
