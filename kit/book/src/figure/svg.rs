//! Draws a parsed figure as SVG. Colors and fonts come from the book's style sheet.

use super::grid::Side::{Down, Left, Right, Up};
use super::grid::{At, Cell, Grid, Side, Stroke};

/// The size of a cell in pixels, which suits a 15-pixel monospace font.
const WIDTH: f32 = 9.0;
const HEIGHT: f32 = 22.0;
const MARGIN: f32 = 4.0;
const ARROWHEAD: f32 = 9.0;

#[derive(Clone, Copy, PartialEq)]
struct Point(f32, f32);

impl Point {
    fn center((row, column): At) -> Self {
        Self(
            MARGIN + (column as f32 + 0.5) * WIDTH,
            MARGIN + (row as f32 + 0.5) * HEIGHT,
        )
    }

    fn edge(at: At, side: Side) -> Self {
        let size = if matches!(side, Left | Right) {
            WIDTH
        } else {
            HEIGHT
        };
        Self::center(at).toward(side, size / 2.0)
    }

    fn toward(self, side: Side, distance: f32) -> Self {
        let (rows, columns) = side.of((0, 0));
        Self(
            self.0 + columns as f32 * distance,
            self.1 + rows as f32 * distance,
        )
    }
}

impl std::fmt::Display for Point {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(formatter, "{} {}", self.0, self.1)
    }
}

/// The parts of a figure, from the bottom layer to the top.
#[derive(Default)]
struct Canvas {
    areas: String,
    lines: Vec<(Stroke, Point, Point)>,
    corners: String,
    arrowheads: String,
}

pub(super) fn render(grid: &Grid) -> String {
    let mut canvas = Canvas::default();
    for at in grid.positions() {
        canvas.cell(grid, at);
    }
    let width = grid.columns as f32 * WIDTH + 2.0 * MARGIN;
    let height = grid.rows as f32 * HEIGHT + 2.0 * MARGIN;
    let lines = |stroke: Stroke| -> String {
        let own = canvas.lines.iter().filter(|line| line.0 == stroke);
        own.map(|(_, from, to)| format!("M{from}L{to}")).collect()
    };
    let paths = [
        path("line", &(lines(Stroke::Solid) + &canvas.corners)),
        path("line thick", &lines(Stroke::Thick)),
        path("line dashed", &lines(Stroke::Dashed)),
        path("arrowhead", &canvas.arrowheads),
    ];
    format!(
        "<svg width=\"{width}\" height=\"{height}\" viewBox=\"0 0 {width} {height}\">{}{}{}</svg>",
        canvas.areas,
        paths.concat(),
        labels(grid)
    )
}

impl Canvas {
    fn cell(&mut self, grid: &Grid, at: At) {
        let center = Point::center(at);
        let sides = Side::ALL
            .into_iter()
            .filter(|side| grid.connects(at, *side));
        let sides: Vec<Side> = sides.collect();
        let (top, bottom) = (Point::edge(at, Up), Point::edge(at, Down));
        match grid.cell(at) {
            Cell::Arrowhead(direction) => return self.arrowhead(grid, at, direction, &sides),
            Cell::Junction(_) => {
                if let Some(corner) = opposite_corner(grid, at) {
                    self.areas +=
                        &rectangle("class=\"area\" rx=\"4\"", center, Point::center(corner));
                }
                if let [across @ (Left | Right), along @ (Up | Down)] = sides[..] {
                    let radius = WIDTH / 2.0;
                    let (from, to) = (center.toward(across, radius), center.toward(along, radius));
                    self.corners += &format!("M{from}Q{center} {to}");
                    return self.line(stroke(grid, at, along), to, Point::edge(at, along));
                }
            }
            Cell::Rising | Cell::Falling => {
                let side = if grid.cell(at) == Cell::Rising {
                    Right
                } else {
                    Left
                };
                let shift = WIDTH / 2.0;
                self.line(
                    Stroke::Solid,
                    top.toward(side, shift),
                    bottom.toward(side, -shift),
                );
            }
            Cell::BoxStart(end) => {
                let corner = Point::edge((at.0, end), Down).toward(Up, 1.0);
                self.areas += &rectangle("class=\"box\" rx=\"4\"", top.toward(Down, 1.0), corner);
            }
            Cell::Shade(opacity) if grid.cell(Left.of(at)) != grid.cell(at) => {
                let same =
                    (at.1..).take_while(|column| grid.cell((at.0, *column)) == grid.cell(at));
                let end = Point::edge((at.0, same.last().unwrap_or(at.1)), Right);
                self.areas += &rectangle(
                    &format!("class=\"shade\" opacity=\"{opacity}%\""),
                    Point::edge(at, Left).toward(Up, 8.0),
                    end.toward(Down, 8.0),
                );
            }
            _ => {}
        }
        for side in sides {
            self.line(stroke(grid, at, side), center, Point::edge(at, side));
        }
    }

    fn arrowhead(&mut self, grid: &Grid, at: At, direction: Side, sides: &[Side]) {
        let (next, center) = (direction.of(at), Point::center(at));
        let is_vertical = matches!(direction, Up | Down);
        // An arrow reaches the line or box that it points at.
        let tip = match grid.cell(next) {
            Cell::Horizontal(_) | Cell::Vertical(_) | Cell::Junction(_) => Point::center(next),
            Cell::BoxStart(_) | Cell::BoxEnd if !is_vertical => Point::center(next),
            _ => Point::edge(at, direction),
        };
        if let Some(side) = incoming_diagonal(grid, at, direction).filter(|_| sides.is_empty()) {
            let start = Point::edge(at, direction.opposite()).toward(side, WIDTH / 2.0);
            return self.slanted_arrow(start, tip.toward(side, -WIDTH / 2.0));
        }
        let base = tip.toward(direction, -ARROWHEAD);
        let wing = if is_vertical { Left } else { Up };
        let (one, two) = (base.toward(wing, 4.5), base.toward(wing, -4.5));
        self.arrowheads += &format!("M{tip}L{one}L{two}Z");
        for &side in sides {
            let (stroke, edge) = (stroke(grid, at, side), Point::edge(at, side));
            if side == direction.opposite() {
                self.line(stroke, edge, base);
            } else if is_vertical {
                self.line(stroke, edge, center);
                self.line(stroke, center, base);
            }
        }
    }

    fn slanted_arrow(&mut self, start: Point, tip: Point) {
        let (x, y) = (tip.0 - start.0, tip.1 - start.1);
        let scale = ARROWHEAD / x.hypot(y);
        let (x, y) = (x * scale, y * scale);
        let base = Point(tip.0 - x, tip.1 - y);
        let [one, two] = [0.5, -0.5].map(|half| Point(base.0 + half * y, base.1 - half * x));
        self.arrowheads += &format!("M{tip}L{one}L{two}Z");
        self.line(Stroke::Solid, start, base);
    }

    /// Adds a line, or extends one that it continues, so that dashes are spaced evenly.
    fn line(&mut self, stroke: Stroke, from: Point, to: Point) {
        let is_forward = (from.0, from.1) < (to.0, to.1);
        let (from, to) = if is_forward { (from, to) } else { (to, from) };
        let continued = self.lines.iter_mut().rev().find(|(own, start, end)| {
            *own == stroke && *end == from && (start.0 == to.0 || start.1 == to.1)
        });
        match continued {
            Some(line) => line.2 = to,
            None => self.lines.push((stroke, from, to)),
        }
    }
}

/// Returns the side from which a diagonal leads into an arrowhead, if exactly one does.
fn incoming_diagonal(grid: &Grid, at: At, direction: Side) -> Option<Side> {
    let (left, right) = match direction {
        Down => (Cell::Falling, Cell::Rising),
        Up => (Cell::Rising, Cell::Falling),
        Left | Right => return None,
    };
    let behind = |side: Side| grid.cell(side.of(direction.opposite().of(at)));
    match (behind(Left) == left, behind(Right) == right) {
        (true, false) => Some(Left),
        (false, true) => Some(Right),
        _ => None,
    }
}

/// Returns the stroke of the line that leaves a cell on `side`.
fn stroke(grid: &Grid, at: At, side: Side) -> Stroke {
    let found = [at, side.of(at)]
        .into_iter()
        .find_map(|at| match (grid.cell(at), side) {
            (Cell::Horizontal(stroke), Left | Right) | (Cell::Vertical(stroke), Up | Down) => {
                Some(stroke)
            }
            _ => None,
        });
    found.unwrap_or(Stroke::Solid)
}

/// Returns the bottom right corner of the box whose top left corner is `start`. The top edge may be
/// interrupted by a title.
fn opposite_corner(grid: &Grid, start: At) -> Option<At> {
    // The junctions along the unbroken line that leaves `from` on `side`.
    let junctions = |from: At, side: Side| {
        let line = std::iter::successors(Some(from), move |&at| {
            let is_line = !matches!(grid.cell(at), Cell::Arrowhead(_));
            (is_line && grid.connects(at, side)).then(|| side.of(at))
        });
        line.skip(1)
            .filter(|at| matches!(grid.cell(*at), Cell::Junction(_)))
    };
    if !grid.connects(start, Right) || grid.connects(start, Up) || grid.connects(start, Left) {
        return None;
    }
    let bottom_left = junctions(start, Down).last()?;
    let corner = junctions(bottom_left, Right).last()?;
    let top_right = junctions(corner, Up).find(|at| at.0 == start.0)?;
    let has_arrow = (start.1..top_right.1)
        .any(|column| matches!(grid.cell((start.0, column)), Cell::Arrowhead(_)));
    (grid.connects(top_right, Left) && !has_arrow).then_some(corner)
}

/// Renders each label at its own column. Two spaces in a row separate labels.
fn labels(grid: &Grid) -> String {
    let continues = |at: At| {
        grid.is_label(at)
            || (grid.char(at) == ' ' && grid.is_label(Left.of(at)) && grid.is_label(Right.of(at)))
    };
    let starts = grid
        .positions()
        .filter(|at| grid.is_label(*at) && !continues(Left.of(*at)));
    let labels = starts.map(|(row, column)| {
        let length = (column..)
            .take_while(|next| continues((row, *next)))
            .count();
        let text = grid.text(row, column..column + length as isize);
        let text = text
            .replace('&', "&amp;")
            .replace('<', "&lt;")
            .replace('>', "&gt;");
        let Point(x, y) = Point::edge((row, column), Left).toward(Down, 5.0);
        // `textLength` keeps the columns aligned in any font. The space separates words for search.
        let width = length as f32 * WIDTH;
        format!("<text x=\"{x}\" y=\"{y}\" textLength=\"{width}\">{text}</text> ")
    });
    labels.collect()
}

fn path(class: &str, data: &str) -> String {
    if data.is_empty() {
        return String::new();
    }
    format!("<path class=\"{class}\" d=\"{data}\"></path>")
}

fn rectangle(attributes: &str, Point(x, y): Point, corner: Point) -> String {
    let (width, height) = (corner.0 - x, corner.1 - y);
    format!("<rect {attributes} x=\"{x}\" y=\"{y}\" width=\"{width}\" height=\"{height}\"></rect>")
}
