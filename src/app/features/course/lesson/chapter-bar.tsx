import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import { shareOfChapterDone, type Chapter } from './chapters.js';

interface Props {
  readonly chapters: readonly Pick<Chapter, 'start' | 'end'>[];
  readonly stepsDone: number;
}

/** A progress bar with a segment for each chapter. Screen readers get the number of the step instead. */
export function ChapterBar({ chapters, stepsDone }: Props): Markup {
  return (
    <div className="chapter-bar" aria-hidden="true">
      {chapters.map((chapter) => (
        <span key={chapter.start} style={{ flexGrow: chapter.end - chapter.start }}>
          <span style={{ width: `${100 * shareOfChapterDone(chapter, stepsDone)}%` }} />
        </span>
      ))}
    </div>
  );
}
