import { notesSentences, problemSentence, problemWords } from '../../../i18n/catalogs/problems.js';
import { useAloud } from '../../ui/aloud.js';
import { useApp, useSlice, useWordsOf } from '../../ui/app-context.js';

/** The reasons why a link or file could not be opened. The previous run stays on the page. */
export function Problems() {
  const words = useWordsOf(problemWords);
  const { raftarium } = useApp();
  const problems = useSlice((state) => state.problems);
  return (
    <div className="complaint" role="alert">
      <p>
        {!problems.some(({ kind }) => kind === 'no-room' || kind === 'outgrown') && (
          <b>{words.title}. </b>
        )}
        {problems.map((problem) => problemSentence(problem, words)).join(' ')}
      </p>
      <button type="button" onClick={() => raftarium.complain([])}>
        {words.dismiss}
      </button>
    </div>
  );
}

/** Differences from the saved run, and fields that were ignored. */
export function Notes() {
  const words = useWordsOf(problemWords);
  const { raftarium } = useApp();
  const notes = useSlice((state) => state.notes);
  const text = useAloud<HTMLParagraphElement>();
  return (
    <div className="complaint">
      <p ref={text}>{notes && notesSentences(notes, words).join(' ')}</p>
      <button type="button" onClick={() => raftarium.note(null)}>
        {words.dismiss}
      </button>
    </div>
  );
}

/** The progress of a run that is being opened. The previous run stays until it is ready. */
export function Opening() {
  const words = useWordsOf(problemWords);
  const { raftarium } = useApp();
  const percent = useSlice(({ opening }) => Math.floor((opening?.share ?? 0) * 100));
  const sentence = words.opening(percent);
  return (
    <div className="complaint">
      <p>{sentence}</p>
      <progress value={percent} max={100} aria-label={sentence} />
      <button type="button" onClick={() => raftarium.tellOpening(null)}>
        {words.stop}
      </button>
    </div>
  );
}
