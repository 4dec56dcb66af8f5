import { group, rollup } from 'd3';
import type { LessonWords } from '../../../../i18n/en/lesson-ui.js';
import type { MarkedResult } from './mark-result.js';

interface NamedTable {
  readonly heading: string;
  readonly title: string;
  readonly versions: readonly string[];
  readonly rows: readonly MarkedResult[];
}

/** A fact about a table. Two facts are the same if they have the same text, or the same id in another wording. */
interface Detail {
  readonly id: string;
  readonly text: string;
}

const plain = (text: string): Detail => ({ id: text, text });

/** Lists what could tell a table from another with its name, the most helpful fact first. */
function detailsOf(
  { versions, rows: [row] }: NamedTable,
  words: LessonWords['check'],
): readonly Detail[] {
  if (row === undefined) return [];
  const { result, answers } = row;
  // Without lasting ids, two lessons with one title use the same ids for different questions.
  const scope = JSON.stringify([result.about, versions]);
  const labels = versions.slice(-1).map(words.versionName).map(plain);
  return [
    // The version of a teacher's lesson is usually a checksum, which they do not know.
    ...(result.title === undefined ? labels : []),
    ...answers.map(({ key, question }) => ({ id: `${scope} ${key}`, text: `“${question}”` })),
    ...result.choices.map(({ id, correct }, i) => ({
      id: `${scope} ${id} ${correct.join()}`,
      text: words.keyDetail(answers[i]?.question ?? '', answers[i]?.correctAnswer ?? ''),
    })),
    plain(words.questionCount(result.choices.length)),
    ...labels,
  ];
}

/** Maps each table that shares its name with another to a name that includes a fact which only this table has. */
function findDistinctNames(
  tables: readonly NamedTable[],
  nameOf: (table: NamedTable) => string,
  words: LessonWords['check'],
): ReadonlyMap<NamedTable, string> {
  const shared = [...group(tables, nameOf)].filter(([, namesakes]) => namesakes.length > 1);
  return new Map(
    shared.flatMap(([name, namesakes]) => {
      const details = namesakes.map((table) => detailsOf(table, words));
      const tableCounts = rollup(
        details.flatMap((all) => [...new Set(all.flatMap(({ id, text }) => [id, text]))]),
        ({ length }) => length,
        (one) => one,
      );
      return namesakes.map((table, i) => {
        const own = details[i]?.find(
          ({ id, text }) =>
            tableCounts.get(id) === 1 && tableCounts.get(text) === 1 && !name.includes(text),
        );
        return [table, words.withDetail(name, own?.text ?? words.tableNumber(i + 1))] as const;
      });
    }),
  );
}

/** Extends the names that several tables share, on the page and in the CSV file. */
export function withDistinctNames<Table extends NamedTable>(
  tables: readonly Table[],
  words: LessonWords['check'],
): readonly Table[] {
  const headings = findDistinctNames(tables, ({ heading }) => heading, words);
  const titles = findDistinctNames(tables, ({ title }) => title, words);
  return tables.map((table) => ({
    ...table,
    heading: headings.get(table) ?? table.heading,
    title: titles.get(table) ?? table.title,
  }));
}
