import type { ValidationResult } from '../core/history/validation.js';
import type { ValidationProblem } from '../core/history/validation-problem.js';
import { scenarioToJson, type ScenarioDocument } from '../teaching/scenarios/scenario-document.js';
import { deflateToBase64Url, inflateFromBase64Url } from './deflate-base64url.js';
import { withoutMailDamage } from './mailed-link.js';
import { parseScenario } from './run-file.js';
import { runLinkCodec } from './run-link-codec.js';

/** Maximum number of characters after `#run=`. */
export const MAX_LINK_LENGTH = 8_000;

export const MAX_UNPACKED_LINK_BYTES = 1_000_000;

/**
 * Encodes a run as the text after `#run=`: packed, deflated and in base64url. Returns null if the run is too long for a
 * link.
 */
export const encodeRunLink = (document: ScenarioDocument): Promise<string | null> =>
  packRunJson(scenarioToJson(document), MAX_LINK_LENGTH);

export const packRunJson = (json: unknown, maxLength: number): Promise<string | null> =>
  deflateToBase64Url(JSON.stringify(runLinkCodec.pack(json)), maxLength);

/** Reads the text from `encodeRunLink`. Never rejects. */
export async function decodeRunLink(text: string): Promise<ValidationResult<ScenarioDocument>> {
  const unpacked = await unpackRunJson(text, MAX_LINK_LENGTH);
  return 'kind' in unpacked ? { ok: false, problems: [unpacked] } : parseScenario(unpacked.json);
}

/** The inverse of `packRunJson`. The JSON is not validated. */
export async function unpackRunJson(
  received: string,
  maxLength: number,
): Promise<{ readonly json: unknown } | ValidationProblem> {
  const text = withoutMailDamage(received);
  if (text.length > maxLength) return { kind: 'too-large', most: maxLength };
  try {
    const packed = await inflateFromBase64Url(text, MAX_UNPACKED_LINK_BYTES);
    if (packed === null) return { kind: 'too-large', most: MAX_UNPACKED_LINK_BYTES };
    return { json: runLinkCodec.unpack(JSON.parse(packed)) };
  } catch {
    return { kind: 'damaged' };
  }
}
