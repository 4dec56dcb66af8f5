import { termColorClass } from '../../ui/formatting.js';
import type { Markup } from '../../ui/jsx/jsx-runtime.js';
import { SignIcon } from '../../ui/sign-icon.js';
import type { MessageForm, MessageSign } from './message-forms.js';

const SIGN_PATHS: Readonly<Record<MessageSign, string>> = {
  tick: 'M-6,0L-3,3.5L3.5,-3.5',
  cross: 'M-5,-3.5L2,3.5M2,-3.5L-5,3.5',
  heartbeat: 'M1,0h0.1',
  // One sign stands for any number of entries, so it must have no parts that could be counted.
  content: 'M-2,0H6M2,-4V4',
  question: 'M-1,-2.5C-1,-6 4.5,-6 4.5,-2.7C4.5,-0.5 1.7,-0.8 1.7,1.5M1.7,4.6v0.1',
};

/** The drawing has this many units in an em. An icon and the tip have fixed sizes in these units. */
const UNITS = { em: 14, icon: 18, tip: 8 } as const;

interface Props {
  readonly form: MessageForm;
  /** The height that the row leaves, in em. */
  readonly heightEm: number;
  /** A reply points to the records, and a request to the log. */
  readonly isReply: boolean;
  readonly isLost: boolean;
}

/** A message's outline, and what it carries. */
export function Envelope({ form, heightEm, isReply, isLost }: Props): Markup {
  const width = form.widthEm * UNITS.em;
  const height = Math.min(heightEm * UNITS.em, form.kind === 'icon' ? UNITS.icon : Infinity);
  const [x, y] = [(isReply ? 1 : -1) * (width / 2 - 1), height / 2 - 1];
  const neck = x - Math.sign(x) * UNITS.tip;
  return (
    <>
      <svg viewBox={`${-width / 2} ${-height / 2} ${width} ${height}`} aria-hidden="true">
        <path className="track-envelope" d={`M${-x},${-y}H${neck}L${x},0L${neck},${y}H${-x}Z`} />
        {form.kind === 'icon' && <path d={SIGN_PATHS[form.sign]} />}
        {isLost && (
          <path className="track-loss" d={`M${x},${y}L${neck - Math.sign(x) * UNITS.tip},${-y}`} />
        )}
      </svg>
      {form.kind === 'words' && (
        <span className="track-content">
          {isReply && <SignIcon isTick={form.sign === 'tick'} />}
          {form.text}
        </span>
      )}
      {form.kind === 'entries' && (
        <span className="track-content">
          {Array.from(form.entries.entries(), ([position, { text, term }]) => (
            <code key={position} className={termColorClass(Math.max(0, term))}>
              {text}
            </code>
          ))}
        </span>
      )}
    </>
  );
}
