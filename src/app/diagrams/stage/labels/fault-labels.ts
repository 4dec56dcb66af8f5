import type { NodeId } from '../../../../core/raft/node.js';
import { linkName, type World } from '../../../../core/simulation/world.js';
import type { Words } from '../../../../i18n/en/words.js';
import { formatClockRate } from '../../../../i18n/format-clock-rate.js';
import { formatMsRange } from '../../../../i18n/format-ms.js';
import { asCard, noteFormOf, plainLine, strongLine, type NoteLabel } from './note-forms.js';

/** The labels of fast or slow clocks, and of links with their own latency or loss. */
export function faultLabels(world: World, words: Words): readonly NoteLabel[] {
  const ids = world.servers.map(({ id }) => id);
  const clocks = Object.entries(world.oddities.clocks).map(([id, rate]): NoteLabel => {
    const form = noteFormOf([strongLine(formatClockRate(rate))]);
    return {
      kind: 'clock',
      owner: { at: 'ring', ids: [id] },
      // A taller card would cover the term in a small disc.
      forms: [{ ...asCard(form), height: form.height }],
      className: 'clock-rate',
      description: words.stage.clockAt(formatClockRate(rate)),
    };
  });
  return [
    ...clocks,
    ...ids.flatMap((a, i) => ids.slice(i + 1).flatMap((b) => linkLabel(world, a, b, words) ?? [])),
  ];
}

function linkLabel(world: World, a: NodeId, b: NodeId, words: Words): NoteLabel | null {
  const [there, back] = [describeQuality(world, a, b, words), describeQuality(world, b, a, words)];
  if (there === '' && back === '') return null;
  const directions =
    there === back
      ? [there]
      : [there && `→ ${b}: ${there}`, back && `→ ${a}: ${back}`].filter(Boolean);
  const isCut = world.cuts.includes(linkName(a, b)) || world.cuts.includes(linkName(b, a));
  const brokenAt = (separator: RegExp) => directions.flatMap((text) => text.split(separator));
  const parts = brokenAt(/[,:] |，/);
  // The shortest form shows only the loss, or the latency if there is no loss.
  const shortest = there === back ? [parts.slice(-1)] : [];
  return {
    kind: 'link',
    owner: { at: isCut ? 'cut-link' : 'link', ids: [a, b] },
    forms: [directions, brokenAt(/, |，/), parts, ...shortest].map((lines) =>
      noteFormOf(lines.map(plainLine)),
    ),
    className: 'link-quality',
    description: directions.join(' · '),
  };
}

/**
 * Describes the latency and loss of one direction of a link. Returns an empty string if it uses the network's settings.
 */
function describeQuality(
  { oddities, settings }: World,
  from: NodeId,
  to: NodeId,
  { stage }: Words,
): string {
  const override = oddities.links[linkName(from, to)];
  if (override === undefined) return '';
  return stage.linkQuality(
    `${formatMsRange(override.latency ?? settings.latency)} ms`,
    Math.round(100 * (override.loss ?? settings.loss)),
  );
}
