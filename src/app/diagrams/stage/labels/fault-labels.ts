import type { NodeId } from '../../../../core/raft/node.js';
import { linkName, type World } from '../../../../core/simulation/world.js';
import type { Words } from '../../../../i18n/en/words.js';
import { formatClockRate } from '../../../../i18n/format-clock-rate.js';
import { formatMsRange } from '../../../../i18n/format-ms.js';
import {
  withCardPadding,
  measureNoteLayout,
  plainLine,
  strongLine,
  type MultilineStageLabel,
} from './note-forms.js';

/** The labels of fast or slow clocks, and of links with their own latency or loss. */
export function faultLabels(world: World, words: Words): readonly MultilineStageLabel[] {
  const ids = world.servers.map(({ id }) => id);
  const clocks = Object.entries(world.oddities.clocks).map(([id, rate]): MultilineStageLabel => {
    const form = measureNoteLayout([strongLine(formatClockRate(rate))]);
    return {
      kind: 'clock',
      owner: { at: 'ring', ids: [id] },
      // Omit the card's vertical padding, because a taller card would cover the term in a small disc.
      forms: [{ ...withCardPadding(form), height: form.height }],
      className: 'clock-rate',
      description: words.stage.clockAt(formatClockRate(rate)),
    };
  });
  return [
    ...clocks,
    ...ids.flatMap((a, i) => ids.slice(i + 1).flatMap((b) => linkLabel(world, a, b, words) ?? [])),
  ];
}

function linkLabel(world: World, a: NodeId, b: NodeId, words: Words): MultilineStageLabel | null {
  const [there, back] = [qualityTexts(world, a, b, words), qualityTexts(world, b, a, words)];
  if (there.length + back.length === 0) return null;
  const isSymmetric = there.join() === back.join();
  const directions = [
    { arrow: `→ ${b}`, texts: there },
    { arrow: `→ ${a}`, texts: back },
  ].filter(({ texts }) => texts.length > 0);
  const labelled = isSymmetric
    ? [there]
    : directions.map(({ arrow, texts: [latency, ...loss] }) =>
        [`${arrow}: ${latency}`].concat(loss),
      );
  const widest = labelled.map((texts) => words.stage.linkQuality(texts));
  // The narrowest form of a symmetric link shows only its loss, or its latency if it loses nothing.
  const narrowest = isSymmetric
    ? there.slice(-1)
    : directions.flatMap(({ arrow, texts }) => [arrow].concat(texts));
  const isCut = world.cuts.includes(linkName(a, b)) || world.cuts.includes(linkName(b, a));
  return {
    kind: 'link',
    owner: { at: isCut ? 'cut-link' : 'link', ids: [a, b] },
    forms: [widest, labelled.flat(), narrowest].map((lines) =>
      measureNoteLayout(lines.map(plainLine)),
    ),
    className: 'link-quality',
    description: widest.join(' · '),
  };
}

/** Returns the texts for one direction's latency and loss. Returns none if it uses the network's settings. */
function qualityTexts(
  { oddities, settings }: World,
  from: NodeId,
  to: NodeId,
  { stage }: Words,
): readonly string[] {
  const override = oddities.links[linkName(from, to)];
  if (override === undefined) return [];
  const latency = `${formatMsRange(override.latency ?? settings.latency)} ms`;
  const percent = Math.round(100 * (override.loss ?? settings.loss));
  return percent === 0 ? [latency] : [latency, stage.linkLoss(percent)];
}
