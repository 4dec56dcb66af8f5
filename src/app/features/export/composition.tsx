import { tellViolation } from '../../../i18n/facts.js';
import { useMessages, useSlice } from '../../ui/app-context.js';
import { HatchPattern } from '../../ui/icons.js';
import { LogPanel } from '../../diagrams/log/log.js';
import { Said } from '../../diagrams/headline/headline-text.js';
import { sayingOf, type Saying } from '../../diagrams/headline/paused-headline.js';
import { SpaceTime } from '../../diagrams/space-time/space-time.js';
import { Stage } from '../../diagrams/stage/stage.js';
import './composition.css';

export const SUBJECTS = ['all', 'stage', 'log', 'space-time'] as const;

export type Subject = (typeof SUBJECTS)[number];

/** The content of a picture, drawn by the page's own components. */
export function Composition({
  subject,
  says,
}: {
  readonly subject: Subject;
  /** A note at the top of the picture; empty for none. */
  readonly says: string;
}) {
  const shows = (one: Subject) => subject === one || subject === 'all';
  return (
    <div className={`composition of-${subject} ${says === '' ? '' : 'noted'}`}>
      <HatchPattern />
      {says !== '' && <p className="note-on-picture">{says}</p>}
      {subject === 'all' && <Headline />}
      {shows('stage') && <Stage />}
      {shows('log') && <LogPanel />}
      {shows('space-time') && <SpaceTime />}
    </div>
  );
}

function Headline() {
  const words = useMessages();
  const moment = useSlice((state) => state.moment);
  // A violation stays. A clip could otherwise pass it between two pictures.
  const violation = moment.safety.violations.at(-1);
  const { title, why, section }: Saying =
    violation === undefined ? sayingOf(moment, words) : tellViolation(words.facts, violation);
  return (
    <section className="sentence">
      <Said title={title} why={why} cite={section && words.sections(section)} />
    </section>
  );
}
