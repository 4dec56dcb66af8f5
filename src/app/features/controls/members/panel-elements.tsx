import { Check, CircleDashed, X } from 'lucide-react';
import { useEffect, useRef, type ReactNode } from 'react';
import type { NodeIds } from '../../../../teaching/explain/members/node-sets.js';
import { useAnnouncedRef } from '../../../ui/use-announced-ref.js';
import { useApp } from '../../../ui/app-context.js';
import { toggleSelectedMember } from './member-selection.js';
import './members-panel.css';

/** A section that takes the focus when it appears, because the button that opened it is gone. */
export function AutoFocusSection({
  label,
  children,
}: {
  readonly label: string;
  readonly children: ReactNode;
}) {
  const card = useRef<HTMLElement>(null);
  useEffect(() => {
    if (document.activeElement?.role !== 'tab') card.current?.focus({ preventScroll: true });
  }, []);
  return (
    <section className="members-panel stack" aria-label={label} tabIndex={-1} ref={card}>
      {children}
    </section>
  );
}

interface ServerPickerProps {
  readonly label: string;
  readonly ids: NodeIds;
  readonly chosen: NodeIds;
  readonly fixed?: string;
}

/** A button for each server, which does the same as pressing it on stage. */
export function ServerPicker({ label, ids, chosen, fixed }: ServerPickerProps) {
  const { raftarium } = useApp();
  return (
    <div className="member-picks row" role="group" aria-label={label}>
      <span className="note" aria-hidden="true">
        {label}
      </span>
      {ids.map((id) => (
        <button
          key={id}
          type="button"
          aria-pressed={chosen.includes(id)}
          aria-disabled={id === fixed}
          onClick={() => toggleSelectedMember(raftarium, id)}
        >
          {id}
        </button>
      ))}
    </div>
  );
}

const ICONS = { yes: Check, no: X, open: CircleDashed };

export type QuorumOutcomeText = readonly [
  icon: keyof typeof ICONS,
  title: string,
  why?: string | undefined,
];

/** The result in a sentence, which is also announced. */
export function QuorumOutcomeMessage({
  outcome: [icon, title, why],
}: {
  readonly outcome: QuorumOutcomeText;
}) {
  const Icon = ICONS[icon];
  return (
    <div className={`member-result with-icon is-${icon}`} ref={useAnnouncedRef<HTMLDivElement>()}>
      <Icon size="1.3em" strokeWidth={3.5} aria-hidden="true" />
      <p>
        <b>{title}</b>
      </p>
      {why && <p>{why}</p>}
    </div>
  );
}

/** Pauses a simulated run when `isBusy` turns false, so that the result can be read. */
export function usePauseWhenDone(isBusy: boolean): void {
  const { raftarium } = useApp();
  const wasBusy = useRef(isBusy);
  useEffect(() => {
    if (wasBusy.current && !isBusy && raftarium.store.getState().liveSource === null)
      raftarium.pause();
    wasBusy.current = isBusy;
  }, [isBusy, raftarium]);
}
