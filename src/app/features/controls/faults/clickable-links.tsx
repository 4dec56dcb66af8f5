import { useState, type KeyboardEvent } from 'react';
import { linkName } from '../../../../core/simulation/world.js';
import { awaitedLessonAction } from '../../../store/modes/lesson-view.js';
import { useApp, useAppState } from '../../../ui/app-context.js';
import { linkCurveBetween, lanePathData } from '../../../diagrams/stage/messages/message-lanes.js';
import {
  NetworkLinkLine,
  linksClassName,
  networkLinksOf,
  type NetworkLinksProps,
} from '../../../diagrams/stage/network-links.js';
import { describeLinkState } from './describe-link.js';
import { useFaultWords } from './words.js';

/**
 * Draws the clickable network links. They are one tab stop, and the up and down keys move between them. A link across a
 * partition is only shown on hover or focus.
 */
export function ClickableNetworkLinks(props: NetworkLinksProps) {
  const { geometry } = props;
  const words = useFaultWords();
  const { raftarium } = useApp();
  const selection = useAppState((state) => state.selection);
  const isIgnored = useAppState(({ tool }) => tool?.ignoresLinks === true);
  const awaited = useAppState(awaitedLessonAction);
  const [focusIndex, setFocusIndex] = useState(0);
  const links = networkLinksOf(props);

  const isToBeCut = (a: string, b: string): boolean =>
    [linkName(a, b), linkName(b, a)].some((name) => awaited?.cutLinks.includes(name));
  const pressable = links.filter(({ a, b }) => !isIgnored || isToBeCut(a.id, b.id));

  /** Selects a link. If a lesson's step asks to cut it, performs that action instead. */
  function pressLink(from: string, to: string): void {
    if (awaited !== null && isToBeCut(from, to)) raftarium.dispatch(awaited.command);
    else raftarium.select({ kind: 'link', from, to });
  }

  function onKeyDown(event: KeyboardEvent<SVGGElement>, i: number): void {
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (step === undefined) return;
    event.preventDefault();
    const next = (i + step + pressable.length) % pressable.length;
    setFocusIndex(next);
    const { parentElement } = event.currentTarget;
    parentElement?.querySelectorAll<SVGElement>('.pressable-link')[next]?.focus();
  }

  return (
    <g className={linksClassName(geometry)} role="group" aria-label={words.link.links}>
      {links.map((link) => {
        const { a, b, there, back } = link;
        const isSelected =
          selection?.kind === 'link' && selection.from === a.id && selection.to === b.id;
        const line = (
          <NetworkLinkLine
            key={`${a.id}${b.id}`}
            geometry={geometry}
            {...link}
            selected={isSelected}
          />
        );
        const i = pressable.indexOf(link);
        if (i === -1) return line;
        const gap = Math.hypot(a.x - b.x, a.y - b.y) - 2 * geometry.outerRadius;
        return (
          <g
            key={`${a.id}${b.id}`}
            className="pressable-link"
            role="button"
            tabIndex={i === focusIndex % pressable.length ? 0 : -1}
            aria-pressed={isSelected}
            aria-label={words.link.label(
              a.id,
              b.id,
              describeLinkState(there, back, a.id, b.id, words),
            )}
            onClick={() => pressLink(a.id, b.id)}
            onKeyDown={(event) => {
              if (event.key === 'Enter' || event.key === ' ') {
                event.preventDefault();
                pressLink(a.id, b.id);
              } else onKeyDown(event, i);
            }}
          >
            <path
              className={`reach ${gap < MIN_TOUCH_GAP_PX ? 'short' : ''}`}
              d={lanePathData(linkCurveBetween(geometry, a, b), 1)}
            />
            {line}
          </g>
        );
      })}
    </g>
  );
}

/** The minimum gap between two servers' rings for a finger to hit the link between them. */
const MIN_TOUCH_GAP_PX = 64;
