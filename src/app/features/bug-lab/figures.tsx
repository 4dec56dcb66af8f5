import { useEffect, useState } from 'react';
import { originOf } from '../../../teaching/bug-lab/repro-builders.js';
import { figuresOf, type Figures } from '../../../teaching/bug-lab/metrics.js';
import { runs } from '../../../teaching/bug-lab/repros.js';
import type { MistakeName } from '../../../core/edits/bugs.js';
import { formatMs } from '../../ui/terms.js';
import { useLabWords } from './words.js';
import './figures.css';

interface Measured {
  readonly wrong: Figures;
  readonly right: Figures;
}

/** Runs are deterministic, so each bug is measured only once. */
const known = new Map<MistakeName, Measured>();

/** The effect of a bug in numbers: ten seconds of a run with the bug and ten without it, played here. */
export function FiguresTable({
  mistake,
  figure,
}: {
  readonly mistake: MistakeName;
  readonly figure: keyof Figures;
}) {
  const words = useLabWords().figures;
  const measured = useMeasured(mistake);
  return (
    <table className="figures">
      <caption>{measured === undefined ? words.measuring : words.title}</caption>
      <thead>
        <tr>
          <th scope="col">{words.figure}</th>
          <th scope="col">{words.withIt}</th>
          <th scope="col">{words.without}</th>
        </tr>
      </thead>
      <tbody>
        <tr>
          <th scope="row">{words.names[figure]}</th>
          <td className="bad">{measured === undefined ? '…' : formatMs(measured.wrong[figure])}</td>
          <td>{measured === undefined ? '…' : formatMs(measured.right[figure])}</td>
        </tr>
      </tbody>
    </table>
  );
}

/** Each run takes a few ms, so it gets a task of its own and the page can draw in between. */
function useMeasured(mistake: MistakeName): Measured | undefined {
  const [, setDone] = useState(0);
  useEffect(() => {
    if (known.has(mistake)) return undefined;
    let next = setTimeout(() => {
      const wrong = figuresOf(originOf(mistake, runs[mistake]));
      next = setTimeout(() => {
        known.set(mistake, { wrong, right: figuresOf(originOf(null, runs[mistake])) });
        setDone((done) => done + 1);
      });
    });
    return () => clearTimeout(next);
  }, [mistake]);
  return known.get(mistake);
}
