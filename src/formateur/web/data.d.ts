/* The data that Python hands to the scripts.
   A day is written as in ISO 8601. */

// --- the search: search.py and search_places.py --------------------------------------------------

/** A part of the index of names. A row is a target, followed by spellings. */
interface NameIndexPart {
  letters: Record<string, string>;
  groups: [polity: string, kind: string, rows: string[][]][];
}

interface SiteContents {
  places: Record<string, PlaceContents>;
  votes: Record<string, string>;
}

interface PlaceContents {
  begins: string;
  ends: string;
  views: string[];
  law: string | null;
  formations: Record<string, string[]>;
  votes: [day: string, views: string[]][];
}

// --- the page "Compare": views/compare_page.py ---------------------------------------------------

type Cell = string | number | boolean | string[] | null;

interface CompareTable {
  name: string;
  definition: string;
  counted: string[];
  sort: string;
  shown: string[];
  main: string[];
  postwar: string;
  maxVacancy: number;
  notEnded: Record<string, Cell>;
  isOfEvents: boolean;
  knownFrom: Record<string, string[]>;
  withoutGovernment: Record<string, Cell>;
  letters: Record<string, string>;
  columns: CompareColumn[];
  places: ComparePlace[];
}

interface CompareColumn {
  name: string;
  type: string;
  description: string;
  label: string;
  decimals: number;
  signs: string[];
  values: string[];
  detail: string;
  isComplete: boolean;
  isParty: boolean;
  isOwnDate: boolean;
  credit: string;
  isMissing: boolean;
}

interface ComparePlace {
  id: string;
  name: string;
  aliases: string[];
  cells: Record<string, Cell>;
  asOf: string;
  regions: string[];
  eu: string[];
  spellings: Record<string, string[]>;
  rows: [values: Cell[], first: string, next: string, changes: [day: string, cells: Record<string, Cell>][]][];
}
