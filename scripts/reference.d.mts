export function apiReports(folder: string): { title: string; names: string[]; file: string; text: string }[];
