import { Check, CircleDashed, X } from 'lucide-react';
import { useEffect, useRef, type ReactNode } from 'react';
import type { Ids } from '../../../teaching/explain/members/change.js';
import { useAloud } from '../../ui/aloud.js';
import { useApp } from '../../ui/app-context.js';
import { press } from './choice.js';
import './cards.css';

/** Takes the focus when it appears, because the button that opened it is gone. */
export function Card({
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
    <section className="member-card" aria-label={label} tabIndex={-1} ref={card}>
      {children}
    </section>
  );
}

interface PickProps {
  readonly label: string;
  readonly ids: Ids;
  readonly chosen: Ids;
  readonly fixed?: string;
  readonly asLearner?: boolean;
}

/** A button for each server, which does the same as pressing it on stage. */
export function Picks({ label, ids, chosen, fixed, asLearner }: PickProps) {
  const { raftarium } = useApp();
  return (
    <div className="member-picks" role="group" aria-label={label}>
      <span className="note" aria-hidden="true">
        {label}
      </span>
      {ids.map((id) => (
        <button
          key={id}
          type="button"
          aria-pressed={chosen.includes(id)}
          aria-disabled={id === fixed}
          onClick={() => press(raftarium, id, asLearner)}
        >
          {id}
        </button>
      ))}
    </div>
  );
}

const SIGNS = { yes: Check, no: X, open: CircleDashed };

export type Ruling = readonly [sign: keyof typeof SIGNS, title: string, why?: string | undefined];

/** The result in a sentence, which is also announced. */
export function Result({ ruling: [sign, title, why] }: { readonly ruling: Ruling }) {
  const Sign = SIGNS[sign];
  return (
    <div className={`member-result is-${sign}`} ref={useAloud<HTMLDivElement>()}>
      <Sign size="1.3em" strokeWidth={3.5} aria-hidden="true" />
      <p>
        <b>{title}</b>
      </p>
      {why && <p>{why}</p>}
    </div>
  );
}

/** Pauses a simulated run when `isBusy` turns false, so that the result can be read. */
export function usePauseAfter(isBusy: boolean): void {
  const { raftarium } = useApp();
  const was = useRef(isBusy);
  useEffect(() => {
    if (was.current && !isBusy && raftarium.store.getState().watched === null) raftarium.pause();
    was.current = isBusy;
  }, [isBusy, raftarium]);
}
